/** Probes a running guest again and again, and knows which silence does not count. */
package dev.holdfast.recovery.probe;
