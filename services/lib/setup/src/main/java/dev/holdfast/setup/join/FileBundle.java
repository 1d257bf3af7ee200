package dev.holdfast.setup.join;

import dev.holdfast.host.file.Durable;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Small files and folders as fields of a message.
 *
 * @param entries content in base64 by path. A path begins with a slash, and that of a folder ends with one. Other keys are left out
 */
public record FileBundle(Map<String, String> entries) {

    public FileBundle {
        entries = new TreeMap<>(entries);
        entries.keySet().removeIf(key -> !key.startsWith("/"));
    }

    /** Reads these files and folders, all of which are in the root. */
    public static FileBundle read(Path root, Path... parts) throws IOException {
        Map<String, String> entries = new HashMap<>();
        for (Path part : parts) {
            for (Path path : tree(part)) {
                if (Files.isRegularFile(path)) {
                    entries.put("/" + root.relativize(path), Base64.getEncoder().encodeToString(Files.readAllBytes(path)));
                } else if (!path.equals(root)) {
                    entries.put("/" + root.relativize(path) + "/", "");
                }
            }
        }
        return new FileBundle(entries);
    }

    /** Writes durably, for the owner alone, and over no file. */
    void writeTo(Path root) throws IOException {
        List<Path> parts = topLevel(root);
        makeFolder(root);
        for (Map.Entry<String, String> entry : entries.entrySet()) {
            Path path = place(root, entry.getKey());
            if (entry.getKey().endsWith("/")) {
                makeFolder(path);
            } else {
                Files.createFile(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                Files.write(path, Base64.getDecoder().decode(entry.getValue()));
            }
        }
        for (Path part : parts) {
            sync(part);
        }
    }

    /** What it puts directly into the root. */
    List<Path> topLevel(Path root) {
        return entries.keySet().stream().map(key -> place(root, key)).filter(path -> root.equals(path.getParent())).toList();
    }

    private static Path place(Path root, String key) {
        Path path = root.resolve(key.substring(1)).normalize();
        if (!path.startsWith(root)) {
            throw Failure.failed("the other host sent a file for a place outside " + root);
        }
        return path;
    }

    static void makeFolder(Path folder) throws IOException {
        Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** A private folder for keys of other machines: in memory, where the system offers that. */
    public static Path scratchFolder() throws IOException {
        Path memory = Path.of("/dev/shm");
        return Files.isWritable(memory) ? Files.createTempDirectory(memory, "holdfast-") : Files.createTempDirectory("holdfast-");
    }

    /** Forces a file or a folder with all in it to disk, and its name too. */
    public static void sync(Path top) throws IOException {
        for (Path path : Stream.concat(tree(top).stream(), Stream.of(top.getParent())).toList()) {
            Durable.sync(path);
        }
    }

    /** Removes a file or a folder with all in it, if it is there. */
    public static void delete(Path top) {
        try {
            for (Path path : Files.exists(top) ? tree(top).reversed() : List.<Path>of()) {
                Files.delete(path);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot remove " + top, failed);
        }
    }

    private static List<Path> tree(Path top) throws IOException {
        try (Stream<Path> paths = Files.walk(top)) {
            return paths.toList();
        }
    }
}
