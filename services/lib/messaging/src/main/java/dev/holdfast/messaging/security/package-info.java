/**
 * Who may do what on the brokers: how clients prove who they are, over TLS, and the rules by which brokers judge them.
 */
package dev.holdfast.messaging.security;
