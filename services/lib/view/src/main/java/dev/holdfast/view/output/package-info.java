/** Writes results as text, JSON or TSV, with sizes and durations that people can read. */
package dev.holdfast.view.output;
