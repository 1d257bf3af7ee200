/** Turns the specification of a virtual machine into the command line of QEMU. */
package dev.holdfast.qemu.command;
