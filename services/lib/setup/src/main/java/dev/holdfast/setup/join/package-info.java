/**
 * Sets machines up. The machine that printed the code leads: it asks each {@link dev.holdfast.setup.join.Member}, itself included, for
 * one {@link dev.holdfast.setup.join.Step} after the other. Nothing is written before all checks have passed.
 */
package dev.holdfast.setup.join;
