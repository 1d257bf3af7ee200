/**
 * Translates between the records of the core and their bytes on the log, without a Kafka client. In go Java records to
 * write, and keys, values and headers that were read. Out come Avro values in the Confluent wire format with
 * CloudEvents headers, signatures and journal entries, and decoded records or the reason why one cannot be decoded.
 */
package dev.holdfast.encoding;
