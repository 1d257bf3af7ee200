/**
 * Holds each use case once, for the command line and the console. In go plain values and an {@code OperationContext}.
 * Out come requests on the log, values to show, and progress for a listener.
 */
package dev.holdfast.operations;
