/** Shows what the journal holds: past moments, the timeline, the reasons of decisions, outages and their receipts. */
package dev.holdfast.console.history;
