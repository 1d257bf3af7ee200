/**
 * Defines the contract with the outside, without Kafka and without Holdfast's own types. In go the hand-written Avro
 * schemas, current and released. Out come the catalogues of topics, of the schemas of their values, and of the ids of
 * those schemas.
 */
package dev.holdfast.schemas;
