package dev.holdfast.storage.capture;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.FileCalls.Status;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Attributes;
import dev.holdfast.storage.manifest.InvalidManifest;
import dev.holdfast.storage.manifest.ManifestFormat;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A regular file of a live volume as the file system describes it. Equal descriptions mean equal content only if the
 * file was {@link #quietAt quiet}: a timestamp is a kernel tick wide, and two writes within one look the same.
 *
 * @param path relative to the volume
 * @param ctime nanoseconds since 1970; unlike mtime nobody can set it back
 */
public record LiveFile(String path, Attributes attributes, long size, long ctime, long inode) {

    /** A tick is at most 10 ms (100 Hz kernel). */
    private static final Duration TICK = Duration.ofMillis(100);

    static LiveFile describe(String path, Status status, Map<String, String> extended) {
        return new LiveFile(path, attributes(status, extended), status.size(), status.ctime(), status.inode());
    }

    static Attributes attributes(Status status, Map<String, String> extended) {
        return new Attributes(
                status.mode() & ManifestFormat.MODE, status.user(), status.group(), status.mtime(), extended);
    }

    /** Whether nothing of it has changed: whatever does, its extended attributes too, moves ctime. */
    boolean isStill(Status status) {
        return ctime == status.ctime()
                && inode == status.inode()
                && size == status.size()
                && attributes.equals(attributes(status, attributes.extended()));
    }

    /** Whether the last change was long enough before the instant that any later one shows in the timestamps. */
    public boolean quietAt(Instant instant) {
        long latest = Math.max(attributes.mtime(), ctime);
        return latest < TimeUnit.SECONDS.toNanos(instant.getEpochSecond()) + instant.getNano() - TICK.toNanos();
    }

    /**
     * The extended attributes that a copy keeps. Not those by which a machine labels its files for itself, as SELinux and
     * IMA do.
     *
     * @param path an absolute one
     * @param follow whether the file is meant that a link points to
     */
    static Map<String, String> extended(FileCalls calls, String path, boolean follow) throws IOException {
        Map<String, String> extended = null;
        long bytes = 0;
        for (String name : calls.attributes(path, follow)) {
            String value = isKept(name) ? calls.attribute(path, name, follow) : null;
            if (value != null) {
                bytes += Attributes.extendedBytes(name, value);
                if (bytes > ManifestFormat.MAX_EXTENDED) {
                    throw new InvalidManifest("the extended attributes of '" + Names.readable(path.substring(path.lastIndexOf('/') + 1))
                            + "' have more than 1 MiB, which is the limit for a plain folder: keep its volumes on ZFS");
                }
                extended = extended == null ? new TreeMap<>() : extended;
                extended.put(name, value);
            }
        }
        return extended == null ? Map.of() : extended;
    }

    public static boolean isKept(String attribute) {
        return attribute.startsWith("user.")
                || attribute.startsWith("trusted.")
                || attribute.startsWith("system.posix_acl_")
                || attribute.equals("security.capability")
                // Windows' own access control lists, as Samba files them.
                || attribute.equals("security.NTACL");
    }
}
