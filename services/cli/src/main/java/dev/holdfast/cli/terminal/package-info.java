/** What needs a terminal: questions, lines of progress, its width and its raw mode. */
package dev.holdfast.cli.terminal;
