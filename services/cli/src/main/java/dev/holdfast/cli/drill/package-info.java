/** The {@code drill}, {@code settings rehearse} and {@code settings gap} commands. */
package dev.holdfast.cli.drill;
