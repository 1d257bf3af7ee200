/** The {@code status} and {@code events} commands. */
package dev.holdfast.cli.status;
