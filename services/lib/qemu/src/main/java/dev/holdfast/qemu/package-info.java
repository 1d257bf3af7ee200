/**
 * Runs and asks QEMU. In goes the specification of a virtual machine. Out come its command line, and the answers of
 * its monitor and guest agent.
 */
package dev.holdfast.qemu;
