/** The {@code support} command. */
package dev.holdfast.cli.support;
