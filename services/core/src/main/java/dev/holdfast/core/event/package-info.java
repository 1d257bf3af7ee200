/**
 * What the decision maker has decided, and why. An event holds values and messages. It does not know the state, to
 * which {@code core.fold} applies it.
 */
package dev.holdfast.core.event;
