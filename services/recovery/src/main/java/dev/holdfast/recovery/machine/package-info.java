/** Watches and steers a virtual machine while it runs. */
package dev.holdfast.recovery.machine;
