/** The part of a machine's disk relay that outlives the node's process. The relay itself is in {@code replication.mirror}. */
package dev.holdfast.guard.relay;
