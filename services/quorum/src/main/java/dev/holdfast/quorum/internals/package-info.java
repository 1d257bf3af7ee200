/** All that the quorum service needs of Kafka beyond its public interface. docs/kafka.md gives the reasons. */
package dev.holdfast.quorum.internals;
