/**
 * Synchronous mirrors and live migration; docs/protocol-extensions.md has their rules. Nothing is decided here:
 * {@code MachineMirror} runs {@code core.mirror.Mirroring}, and {@code Departure} and {@code Arrival} run the steps of
 * {@code core.migration}.
 *
 * <pre>
 * node:            MachineMirror - RelayedDisks                  Mirrors, and during a live migration TwinVolume
 * mirror process:           QEMU - Relay - MirrorLink ===== MirrorSession - WriteLog
 * node:            MachineMirror - Departure          ===== Arrival - QEMU
 * </pre>
 */
package dev.holdfast.replication.mirror;
