/** A node's part in planned work: it reports its load and its UPS, and updates, reboots or switches off its host. */
package dev.holdfast.recovery.host;
