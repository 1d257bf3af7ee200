/** Decides which problems are open, and who sends which alert. */
package dev.holdfast.core.decide.alerts;
