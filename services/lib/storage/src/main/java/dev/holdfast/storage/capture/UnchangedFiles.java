package dev.holdfast.storage.capture;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Workers;
import dev.holdfast.storage.manifest.Attributes;
import dev.holdfast.storage.spill.SpillMap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the pause short in a volume with many files. Before the pause, each known file gets a fingerprint of its path and status. In
 * the pause, a name with such a fingerprint costs one statx(2) on any of the workers, and is left out of the tree. After the pause, those
 * files are put back. A file with several names is never left out, because the tree decides which name holds the content.
 *
 * <p>A changed file is mistaken for one of a million known files once in 2^44 times.
 */
@NullMarked
final class UnchangedFiles implements LiveTree.NameFilter, AutoCloseable {
    private static final int NAMES_PER_TASK = 250;

    /** The order of {@link LiveTree#files()}: by folder, parents first, and then by name. */
    private static final Comparator<String> TREE_ORDER = Comparator.comparing((String path) ->
                    path.substring(0, path.lastIndexOf('/') + 1).replace('/', '\0'))
            .thenComparing(Comparator.naturalOrder());

    private final long seed = ThreadLocalRandom.current().nextLong();
    private final Known known;
    private final Workers workers;
    private final Fingerprints fingerprints;

    /** @param needsNoReading which of the known files may be left out */
    static UnchangedFiles of(Known known, Predicate<LiveFile> needsNoReading, Workers workers) {
        UnchangedFiles unchanged = new UnchangedFiles(known, workers);
        try {
            unchanged.fill(needsNoReading);
            return unchanged;
        } catch (RuntimeException failed) {
            unchanged.close();
            throw failed;
        }
    }

    private UnchangedFiles(Known known, Workers workers) {
        this.known = known;
        this.workers = workers;
        this.fingerprints = new Fingerprints(known.files().size());
    }

    private void fill(Predicate<LiveFile> needsNoReading) {
        int number = 0;
        for (LiveFile file : known.files().values()) {
            if (needsNoReading.test(file)) {
                fingerprints.add(number, fingerprint(hash(seed, file.path()), file));
            }
            number++;
        }
    }

    @Override
    public List<String> changed(int folder, String path, List<String> names) throws IOException {
        long prefix = hash(seed, path.isEmpty() ? "" : path + "/");
        if (names.size() <= NAMES_PER_TASK) {
            return changed(folder, prefix, names);
        }
        List<String> changed = Collections.synchronizedList(new ArrayList<>());
        List<Callable<@Nullable Void>> tasks = new ArrayList<>();
        for (int from = 0; from < names.size(); from += NAMES_PER_TASK) {
            List<String> some = names.subList(from, Math.min(names.size(), from + NAMES_PER_TASK));
            tasks.add(() -> {
                changed.addAll(changed(folder, prefix, some));
                return null;
            });
        }
        workers.run(tasks);
        return changed;
    }

    private List<String> changed(int folder, long prefix, List<String> names) {
        List<String> changed = new ArrayList<>();
        try (FileCalls calls = new FileCalls()) {
            for (String name : names) {
                if (!markIfUnchanged(calls, folder, prefix, name)) {
                    changed.add(name);
                }
            }
        }
        return changed;
    }

    private boolean markIfUnchanged(FileCalls calls, int folder, long prefix, String name) {
        try {
            FileCalls.Status status = calls.status(folder, name);
            return status.isRegular()
                    && status.links() == 1
                    && fingerprints.mark(fingerprint(hash(prefix, name), LiveFile.describe(name, status, Map.of())));
        } catch (IOException _) {
            // The walk meets this failure too, and knows what it means.
            return false;
        }
    }

    /** That tree with the files that were left out of it. */
    LiveTree addTo(LiveTree tree) {
        SpillMap<LiveFile> files = LiveFileCodec.newMap();
        Iterator<LiveFile> others = tree.files().values().iterator();
        LiveFile other = others.hasNext() ? others.next() : null;
        int number = 0;
        for (LiveFile file : known.files().values()) {
            if (fingerprints.isMarked(number++)) {
                while (other != null && TREE_ORDER.compare(other.path(), file.path()) < 0) {
                    files.add(other.path(), other);
                    other = others.hasNext() ? others.next() : null;
                }
                files.add(file.path(), file);
            }
        }
        if (other != null) {
            files.add(other.path(), other);
        }
        others.forEachRemaining(file -> files.add(file.path(), file));
        return new LiveTree(tree.others(), files, tree.links(), tree.leftOut());
    }

    /** That capture with the files that were left out of it, and with the changes that were found in them before the pause. */
    Capture addTo(Capture capture) {
        int number = 0;
        for (String path : known.files().keySet()) {
            if (fingerprints.isMarked(number++)) {
                known.changes(path).ifPresent(changes -> capture.changes().put(path, changes));
            }
        }
        return new Capture(addTo(capture.tree()), capture.changes(), capture.unstable(), capture.scratch());
    }

    /** Of all that {@link LiveFile#isStill} compares. */
    private static long fingerprint(long pathHash, LiveFile file) {
        Attributes attributes = file.attributes();
        long times = mix(mix(pathHash, file.ctime()), attributes.mtime());
        long access = mix(mix(mix(times, attributes.mode()), attributes.user()), attributes.group());
        return mix(mix(access, file.inode()), file.size());
    }

    private static long hash(long before, String text) {
        long hash = before;
        for (int at = 0; at < text.length(); at++) {
            hash = mix(hash, text.charAt(at));
        }
        return hash;
    }

    /** Each step can be undone, so two sequences that differ in one value never get the same hash. */
    private static long mix(long hash, long value) {
        long mixed = (hash ^ value) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 32);
    }

    @Override
    public void close() {
        fingerprints.close();
    }
}
