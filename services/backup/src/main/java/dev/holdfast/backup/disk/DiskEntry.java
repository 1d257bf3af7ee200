package dev.holdfast.backup.disk;

/**
 * A name in a file system.
 *
 * @param path from the root of the file system, without a leading slash
 * @param kind file, folder, link or other
 * @param bytes null if the tool does not say
 * @param mode null if the file system has none
 */
public record DiskEntry(String path, String kind, Long bytes, Integer mode) {}
