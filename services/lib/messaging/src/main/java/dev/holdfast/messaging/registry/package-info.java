/** The read-only view of the schemas that every node serves, in the paths of Confluent's registry. */
package dev.holdfast.messaging.registry;
