/** How a service speaks with a running virtual machine: with QEMU itself and with the agent inside. */
package dev.holdfast.qemu.monitor;
