/**
 * Runs the real rules of the core in a simulated cluster, in one thread and in virtual time. In goes a seed that
 * decides everything, or a script. Out come the events of the run, its journal, and the first invariant that it
 * violates, if any.
 */
package dev.holdfast.simulator;
