package dev.holdfast.core.backup;

/**
 * A person's command that no order has ended yet.
 *
 * @param backup the id to prove, or its first digits; null for the newest, and for a backup
 */
public record BackupRequest(BackupOrder.Kind kind, String commandId, String backup) {}
