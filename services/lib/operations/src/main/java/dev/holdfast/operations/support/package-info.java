/** Writes logs, settings, specifications and the journal to one zip file, without secrets. */
package dev.holdfast.operations.support;
