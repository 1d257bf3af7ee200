/** Planned work on the whole cluster. */
package dev.holdfast.operations.plan;
