/** Processes, accounts, control groups and the native calls that they need. */
package dev.holdfast.host.process;
