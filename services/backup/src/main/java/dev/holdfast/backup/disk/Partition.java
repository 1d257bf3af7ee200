package dev.holdfast.backup.disk;

/**
 * A part of a disk.
 *
 * @param number as Linux counts; 0 for a disk without a partition table
 * @param offset bytes from the beginning of the disk
 */
public record Partition(int number, long offset, long bytes, Content content) {}
