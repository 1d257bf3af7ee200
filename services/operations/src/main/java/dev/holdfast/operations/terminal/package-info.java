/** The serial line and the screen of a virtual machine, for a person. */
package dev.holdfast.operations.terminal;
