/** The {@code security} commands: users, passwords, certificates and the authority. */
package dev.holdfast.cli.access;
