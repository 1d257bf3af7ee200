package dev.holdfast.storage.restore;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Attributes;
import dev.holdfast.storage.manifest.ManifestFormat;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A plain file with large holes, such as a thin disk, and what it takes to make it again from its bytes alone.
 *
 * @param path below the top of the volume
 * @param bytes its length
 * @param data at most so many of its bytes are in blocks that are not all zeros
 * @param mtime nanoseconds since 1970
 * @param extended its extended attributes; each character of a value is one byte
 */
public record ThinFile(
        String path, long bytes, long data, int mode, int user, int group, long mtime, Map<String, String> extended) {

    /** The unit in which data is counted. */
    public static final int BLOCK = 64 * 1024;
    /** Fewer bytes of holes are not worth a separate fetch. */
    public static final long LEAST_HOLES = 16L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ThinFile.class);
    /** What can be passed to a program in every locale. */
    private static final Pattern PATH = Pattern.compile("[ -~]{1,512}");

    private static final int LONGEST_ATTRIBUTES = 1024;
    private static final byte[] ZEROS = new byte[BLOCK];

    /** Hears how far a file was looked at, and may end that. */
    public interface Watch {
        void at(long offset) throws IOException;
    }

    /** Empty unless a tenth of the file is holes, and it has one plain name. */
    public static Optional<ThinFile> of(Path top, Path file, Watch watch) throws IOException {
        String path = top.relativize(file).toString();
        String name = Names.absolute(file);
        try (FileCalls calls = new FileCalls()) {
            FileCalls.Status status = calls.status(FileCalls.ABSOLUTE, name);
            long size = status.size();
            long mostData = size - Math.max(LEAST_HOLES, size / 10);
            if (status.held() > mostData || status.links() > 1 || !isPath(path)) {
                return Optional.empty();
            }
            // What it holds on the disk may be compressed. zfs-fuse does not tell where the holes are.
            long data = Files.getFileStore(file).type().startsWith("fuse")
                    ? dataByReading(file, size, watch)
                    : dataBySeeking(calls, name, size, watch);
            Attributes its = RestoredFolder.attributes(calls, name);
            return data > mostData || its.extended().toString().length() > LONGEST_ATTRIBUTES
                    ? Optional.empty()
                    : Optional.of(new ThinFile(
                            path, size, data, its.mode(), its.user(), its.group(), its.mtime(), its.extended()));
        }
    }

    /** Whether a thin file may have that path. It cannot lead out of the volume by itself. */
    public static boolean isPath(String path) {
        return PATH.matcher(path).matches()
                && Arrays.stream(path.split("/", -1)).noneMatch(name -> name.matches("\\.{0,2}"));
    }

    private static long dataBySeeking(FileCalls calls, String name, long size, Watch watch) throws IOException {
        int descriptor = calls.open(FileCalls.ABSOLUTE, name, FileCalls.READ);
        try {
            long data = 0;
            long at = calls.nextData(descriptor, 0, name);
            while (at < size) {
                watch.at(at);
                data += BLOCK;
                at = calls.nextData(descriptor, (at / BLOCK + 1) * BLOCK, name);
            }
            return data;
        } finally {
            FileCalls.close(descriptor);
        }
    }

    private static long dataByReading(Path file, long size, Watch watch) throws IOException {
        byte[] block = new byte[BLOCK];
        long data = 0;
        try (InputStream in = Files.newInputStream(file)) {
            for (long at = 0; at < size; at += BLOCK) {
                watch.at(at);
                int read = in.readNBytes(block, 0, BLOCK);
                data += Arrays.equals(block, 0, read, ZEROS, 0, read) ? 0 : BLOCK;
            }
        }
        return data;
    }

    public long holes() {
        return bytes - data;
    }

    /**
     * Moves the fetched bytes to their place, with owner, mode, time and attributes. The folder there keeps its own.
     *
     * @param top the other files of the volume, by a path without links
     */
    public void place(Path fetched, Path top) throws IOException {
        Path file = top.resolve(path);
        Path folder = file.getParent();
        if (!Files.isDirectory(folder, NOFOLLOW_LINKS) || !folder.toRealPath().equals(folder)) {
            throw new SnapshotDamaged("it has no folder for '" + path + "'");
        }
        try (FileCalls calls = new FileCalls()) {
            FileCalls.Status before = calls.status(FileCalls.ABSOLUTE, Names.absolute(folder));
            int folderMode = before.mode() & ManifestFormat.MODE;
            Files.setAttribute(folder, "unix:mode", folderMode | 0700);
            Files.move(fetched, file);
            Restoration restoration = new Restoration(calls);
            restoration.give(file, Names.absolute(file), new Attributes(mode, user, group, mtime, extended));
            Files.setAttribute(folder, "unix:mode", folderMode);
            calls.setTime(Names.absolute(folder), before.mtime());
            if (restoration.problems() != null) {
                LOG.warn("{} lacks its owner or attributes: {}", path, restoration.problems());
            }
        }
    }
}
