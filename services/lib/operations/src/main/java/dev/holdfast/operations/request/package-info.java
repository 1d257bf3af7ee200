/** Writes a person's requests to the log, waits for their answers, and finds what they would cost. */
package dev.holdfast.operations.request;
