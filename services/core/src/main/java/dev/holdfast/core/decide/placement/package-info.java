/** Decides where each guest runs, and what happens to it next. */
package dev.holdfast.core.decide.placement;
