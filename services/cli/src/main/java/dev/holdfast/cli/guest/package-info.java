/** The {@code guest} commands, which declare, show, change, move and remove guests. */
package dev.holdfast.cli.guest;
