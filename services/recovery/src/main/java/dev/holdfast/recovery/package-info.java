/**
 * Starts, probes and stops the guests of one node. In go the orders for this incarnation of the node. Out come requests
 * to the guard, and reports of what each guest does.
 */
package dev.holdfast.recovery;
