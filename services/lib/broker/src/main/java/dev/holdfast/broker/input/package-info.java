/** Keeps batches that the decision maker could not read away from its topics. */
package dev.holdfast.broker.input;
