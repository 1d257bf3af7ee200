/**
 * The watchdog device of the machine: whether it can be used, how the guard feeds it, and who stops it.
 * See docs/fencing.md#the-watchdog-device.
 */
package dev.holdfast.guard.watchdog;
