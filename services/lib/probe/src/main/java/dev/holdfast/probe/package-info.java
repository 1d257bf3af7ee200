/**
 * Asks a guest whether it answers. In go a probe specification and a deadline. Out comes one result: it answers, it
 * refuses, or it is silent.
 */
package dev.holdfast.probe;
