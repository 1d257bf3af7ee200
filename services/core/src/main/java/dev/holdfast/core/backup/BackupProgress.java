package dev.holdfast.core.backup;

/**
 * How far an order is.
 *
 * @param step for people, as {@code restoring}
 * @param done bytes
 * @param total bytes; 0 if it is not known
 */
public record BackupProgress(String step, long done, long total) {}
