/**
 * Sets how Holdfast uses Kafka: its clients, topics, access rules and retention. In go connection settings and the
 * records to write. Out come Kafka records with a UTF-8 key, an Avro value and CloudEvents headers, and the records
 * that were read, where foreign bytes are an {@link dev.holdfast.encoding.Received.Undecodable} and never an exception.
 */
package dev.holdfast.messaging;
