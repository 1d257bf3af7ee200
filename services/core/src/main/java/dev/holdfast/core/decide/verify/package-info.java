/**
 * Finds out early whether a failover would work. {@code DrillRule} says whether a guest may be drilled, and
 * {@code ScrubRules} has copies compared with their source.
 */
package dev.holdfast.core.decide.verify;
