/** Decides when a node is fenced, and when its power is switched. */
package dev.holdfast.core.decide.fencing;
