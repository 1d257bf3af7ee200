/** Judges a guest by the results of its probe. */
package dev.holdfast.core.probe;
