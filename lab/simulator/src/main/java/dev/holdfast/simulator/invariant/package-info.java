/**
 * Judges a run. Each {@link dev.holdfast.simulator.invariant.Invariant} hears what physically happens and what is
 * committed, keeps its own books, and asks none of the code that it judges. It hears each event at once, so the first
 * violation ends the run. Most of a run's time goes into the decision maker, which decides everything twice: in the
 * run, and in the fold that judges it.
 */
package dev.holdfast.simulator.invariant;
