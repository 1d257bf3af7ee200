/** Synchronous mirrors and live migration: what the log records of them, and what a node owes it. */
package dev.holdfast.core.mirror;
