/** The {@code settings} and {@code schemas} commands, which show and change what is in force. */
package dev.holdfast.cli.settings;
