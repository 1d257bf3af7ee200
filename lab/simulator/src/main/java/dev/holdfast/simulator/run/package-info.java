/** Runs many seeds, searches for mutations, and shrinks a violation to the fewest faults. */
package dev.holdfast.simulator.run;
