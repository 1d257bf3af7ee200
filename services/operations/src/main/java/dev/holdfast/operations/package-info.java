/**
 * Holds each use case once, for the command line and the console. In go the request of a person and access to a
 * cluster. Out come values to show, and commands on the log.
 */
package dev.holdfast.operations;
