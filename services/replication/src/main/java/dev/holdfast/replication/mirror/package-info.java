/**
 * Synchronous mirrors and live migration; docs/protocol-extensions.md has their rules.
 *
 * <pre>
 * owner:  QEMU - DiskRelay - MirrorLink ===== MirrorSession - WriteLog, and during a live migration TwinVolume
 *                MachineMirror - Departure ===== Arrival - QEMU
 * </pre>
 */
package dev.holdfast.replication.mirror;
