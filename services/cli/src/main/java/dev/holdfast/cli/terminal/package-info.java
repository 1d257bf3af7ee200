/** What needs a terminal: questions, lines of progress, and the serial console of a virtual machine. */
package dev.holdfast.cli.terminal;
