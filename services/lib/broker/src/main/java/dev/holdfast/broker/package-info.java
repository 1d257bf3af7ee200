/**
 * Runs the Kafka broker and controller inside a node. In go the configuration and the folder of the node. Out comes
 * a running broker that refuses harmful batches and ends stalls of the decision maker.
 */
package dev.holdfast.broker;
