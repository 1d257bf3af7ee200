/**
 * Runs one node: its Kafka broker and the services of Holdfast. In go {@code node.yaml} and the node's folder. Out come
 * a running member of the cluster, its log files, and its health and metrics over HTTP.
 */
package dev.holdfast.node;
