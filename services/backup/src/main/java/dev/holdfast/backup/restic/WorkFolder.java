package dev.holdfast.backup.restic;

import dev.holdfast.host.file.FileTree;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folder that restic works in: one folder for each run, with its secrets and temporary files, and a cache for each repository. */
public record WorkFolder(Path root) {

    /** What all caches together may hold when a backup begins. */
    static final long MOST_CACHE_BYTES = 1L << 30;

    private static final Pattern RUN = Pattern.compile("run-([0-9]{1,9})-.*");

    public WorkFolder {
        root = root.toAbsolutePath();
    }

    /** A new folder with mode 700. Those that killed programs have left are deleted. */
    Path newRun() throws IOException {
        FileTree.createPrivate(root);
        for (Path child : children(root)) {
            Matcher run = RUN.matcher(child.getFileName().toString());
            if (run.matches() && ProcessHandle.of(Long.parseLong(run.group(1))).isEmpty()) {
                FileTree.discard(child);
            }
        }
        return Files.createTempDirectory(root, "run-" + ProcessHandle.current().pid() + "-");
    }

    /** The cache of that name. Caches that do not fit into the limit are deleted, those longest unused first. */
    Path cache(String name, long mostBytes) {
        Path caches = root.resolve("cache");
        caches.resolve(name).toFile().setLastModified(System.currentTimeMillis());
        Map<Path, Long> used = children(caches).stream()
                .collect(
                        Collectors.toMap(cache -> cache, cache -> cache.toFile().lastModified()));
        long kept = 0;
        for (Path cache : used.keySet().stream()
                .sorted(Comparator.<Path, Long>comparing(used::get).reversed())
                .toList()) {
            long size = size(cache);
            if (kept + size > mostBytes) {
                FileTree.discard(cache);
            } else {
                kept += size;
            }
        }
        return caches.resolve(name);
    }

    private static long size(Path path) {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return path.toFile().length();
        }
        AtomicLong bytes = new AtomicLong();
        forEachChild(path, child -> bytes.addAndGet(size(child)));
        return bytes.get();
    }

    /** One at a time: a cache has as many files as the target says. */
    private static void forEachChild(Path folder, Consumer<Path> each) {
        try (Stream<Path> children = Files.list(folder)) {
            children.forEach(each);
        } catch (IOException | UncheckedIOException gone) {
            // What cannot be listed is neither counted nor deleted.
        }
    }

    private static List<Path> children(Path folder) {
        return Stream.ofNullable(folder.toFile().listFiles())
                .flatMap(Arrays::stream)
                .map(File::toPath)
                .toList();
    }
}
