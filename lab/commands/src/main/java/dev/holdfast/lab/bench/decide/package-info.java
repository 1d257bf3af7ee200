/** {@code bench decide}: the CPU time of the decision maker on a large cluster that exists only as its input. */
package dev.holdfast.lab.bench.decide;
