/**
 * Explains and checks the past, without a Kafka client, so it cannot change a cluster. In go the entries of a journal,
 * from a cluster or from a file. Out come results of replays and audits, explanations, timelines, receipts, what-if
 * comparisons and exported journal files.
 */
package dev.holdfast.audit;
