/**
 * The mirror process: the way of each write of a mirrored machine. It has no Kafka client and decides nothing, so writes go on while
 * the node's process is down. That starts it, and tells it what to do through {@link dev.holdfast.replication.datapath.DataPath}.
 *
 * <pre>
 * QEMU - DiskRelay - Relay - MirrorLink ===== MirrorSession - WriteLog, and during a live migration TwinFeed - the node
 * </pre>
 */
@NullMarked
package dev.holdfast.replication.datapath;

import org.jspecify.annotations.NullMarked;
