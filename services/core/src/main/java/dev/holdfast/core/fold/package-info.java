/** Applies events to the state. */
package dev.holdfast.core.fold;
