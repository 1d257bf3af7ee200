/** The {@code doctor} command. */
package dev.holdfast.cli.doctor;
