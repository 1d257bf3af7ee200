/** Connects to the serial line and the screen of a virtual machine. */
package dev.holdfast.operations.terminal;
