package dev.holdfast.storage.capture;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.FileCalls.Status;
import dev.holdfast.storage.manifest.Attributes;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.Pipe;
import dev.holdfast.storage.manifest.Entry.SymbolicLink;
import dev.holdfast.storage.manifest.EntryCodec;
import dev.holdfast.storage.manifest.EntryRules;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.manifest.InvalidManifest;
import dev.holdfast.storage.manifest.ManifestFormat;
import dev.holdfast.storage.spill.Codec;
import dev.holdfast.storage.spill.SortedNames;
import dev.holdfast.storage.spill.SpillList;
import dev.holdfast.storage.spill.SpillMap;
import dev.holdfast.storage.volume.PauseLimit;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The names in a live volume at one moment (or, of a running guest, within one).
 *
 * @param others directories, symbolic links and pipes, parents first
 * @param files regular files by path, in order of their paths within each directory; of one with several names the first
 * @param links all further names of files, each with the first
 * @param leftOut what is there and cannot be copied
 */
public record LiveTree(List<Entry> others, Map<String, LiveFile> files, Map<String, String> links, LeftOut leftOut) {

    /** Blocks are counted in 31 bits. */
    private static final long LARGEST_FILE = (long) Integer.MAX_VALUE * Blocks.BLOCK;

    private static final int NAMES_PER_BATCH = 8000;

    /** Leaves names out of a walk. */
    interface NameFilter {
        /**
         * The names that the walk is to describe.
         *
         * @param folder the descriptor of the folder with that path
         */
        List<String> changed(int folder, String path, List<String> names) throws IOException;
    }

    public static LiveTree read(Path live, PauseLimit limit) throws IOException {
        return read(live, Form.COMPLETE, Map.of(), limit);
    }

    /**
     * As much data as this process has memory to copy: each 64 KiB take about half a KiB of it while they are compared and
     * sent to two nodes, and the node itself needs some 200 MiB. Beyond that it would end, and its broker with it.
     *
     * @param memory largest heap of the process
     */
    public static long mostData(long memory) {
        return Math.max(1L << 30, (memory - (200L << 20)) * 128);
    }

    /**
     * @param form what a snapshot is to keep of it
     * @param known files that need not be looked at again if they are still as described
     * @throws IOException if something cannot be read; a file that vanishes meanwhile is left out
     */
    public static LiveTree read(Path live, Form form, Map<String, LiveFile> known, PauseLimit limit) throws IOException {
        return read(live, form, known, limit, Long.MAX_VALUE, Set.of());
    }

    /** The same without these files. */
    public LiveTree without(Set<String> paths) {
        if (paths.isEmpty()) {
            return this;
        }
        return without(paths::contains);
    }

    public LiveTree without(Predicate<String> isLeftOut) {
        SpillMap<LiveFile> rest = LiveFileCodec.newMap();
        files.values().stream().filter(file -> !isLeftOut.test(file.path())).forEach(file -> rest.add(file.path(), file));
        return new LiveTree(others, rest, links, leftOut);
    }

    /**
     * @param mostData more is refused: for whoever is to copy it, as {@link #mostData(long)} says
     * @param images files that are left to the image store
     */
    public static LiveTree read(Path live, Form form, Map<String, LiveFile> known, PauseLimit limit, long mostData, Set<String> images)
            throws IOException {
        try (FileCalls calls = new FileCalls()) {
            return new Walk(live, form, known, limit, calls, mostData, images).walk((_, _, names) -> names);
        }
    }

    static LiveTree read(Path live, Form form, Map<String, LiveFile> known, PauseLimit limit, Set<String> images, NameFilter filter)
            throws IOException {
        try (FileCalls calls = new FileCalls()) {
            return new Walk(live, form, known, limit, calls, Long.MAX_VALUE, images).walk(filter);
        }
    }

    /** A folder at a time, each reached anew from the top: a guest may make them deeper than we may hold open. */
    private static final class Walk {

        private final Path live;
        private final Form form;
        private final Map<String, LiveFile> known;
        private final PauseLimit limit;
        private final FileCalls calls;
        private final long mostData;
        private final Set<String> images;
        private long data;
        private long names;
        private long listBytes;
        private final List<Entry> others = new SpillList<>(EntryCodec.COMPLETE);
        private final SpillMap<LiveFile> files = LiveFileCodec.newMap();
        private final SpillMap<String> links = new SpillMap<>(Codec.TEXT);
        private final LiveTree tree = new LiveTree(others, files, links, new LeftOut());
        /** The first name of each file that has several, by device and inode. */
        private final Map<String, String> linked = new SpillMap<>(Codec.TEXT);

        Walk(Path live, Form form, Map<String, LiveFile> known, PauseLimit limit, FileCalls calls, long mostData, Set<String> images) {
            this.images = images;
            this.live = live;
            this.form = form;
            this.known = known;
            this.limit = limit;
            this.calls = calls;
            this.mostData = mostData;
        }

        LiveTree walk(NameFilter filter) throws IOException {
            String root = LiveInput.absolute(live);
            Status status = calls.status(FileCalls.ABSOLUTE, root);
            tree.others.add(new Directory("", LiveFile.attributes(status, LiveFile.extended(calls, root, false))));
            // For each level, the places in others that hold folders which are still to be read.
            Deque<PrimitiveIterator.OfInt> levels = new ArrayDeque<>(List.of(IntStream.of(0).iterator()));
            while (!levels.isEmpty()) {
                if (!levels.peek().hasNext()) {
                    levels.pop();
                } else if (others.get(levels.peek().nextInt()) instanceof Directory folder) {
                    int first = others.size();
                    readFolder(folder.path(), filter);
                    levels.push(IntStream.range(first, others.size()).iterator());
                }
            }
            return tree;
        }

        private void readFolder(String folder, NameFilter filter) throws IOException {
            try {
                int named = LiveInput.named(calls, live, folder);
                try {
                    String before = "";
                    for (String name : sorted(named, folder, filter)) {
                        limit.check();
                        // A name that is deleted and made again meanwhile may be listed twice.
                        if (!name.equals(before)) {
                            add(named, name, folder.isEmpty() ? name : folder + "/" + name);
                        }
                        before = name;
                    }
                } finally {
                    FileCalls.close(named);
                }
            } catch (AccessDeniedException denied) {
                tree.leftOut.add(folder, denied.getReason());
            } catch (NoSuchFileException vanished) {
                // A running guest deletes folders; the pause has the last word.
            }
        }

        private Iterable<String> sorted(int named, String folder, NameFilter filter) throws IOException {
            int open = calls.reopen(named, folder);
            try {
                SortedNames sorted = new SortedNames();
                List<String> batch = new ArrayList<>();
                calls.names(open, folder, name -> {
                    limit.check();
                    if (++names >= ManifestFormat.MAX_ENTRIES) {
                        throw new InvalidManifest("the volume holds more than a million names, which is the limit for a plain folder: "
                                + "delete files, or keep its volumes on ZFS");
                    }
                    charge(folder.length() + name.length());
                    batch.add(name);
                    if (batch.size() == NAMES_PER_BATCH) {
                        filter.changed(named, folder, batch).forEach(sorted::add);
                        batch.clear();
                    }
                });
                filter.changed(named, folder, batch).forEach(sorted::add);
                return sorted.sorted();
            } finally {
                FileCalls.close(open);
            }
        }

        private void charge(long bytes) throws InvalidManifest {
            listBytes += bytes;
            if (listBytes > ManifestFormat.MAX_BYTES) {
                throw ManifestFormat.tooLarge();
            }
        }

        private void add(int folder, String name, String path) throws IOException {
            Status status;
            try {
                status = calls.status(folder, name);
            } catch (NoSuchFileException vanished) {
                return;
            }
            Optional<String> unsuitable = EntryRules.whyUnsuitable(form, path);
            if (unsuitable.isPresent()) {
                tree.leftOut.add(path, unsuitable.get());
                return;
            }
            try {
                add(status, folder, name, path);
            } catch (NoSuchFileException vanished) {
                // As above.
            } catch (AccessDeniedException denied) {
                tree.leftOut.add(path, denied.getReason());
            }
        }

        private void add(Status status, int folder, String name, String path) throws IOException {
            if (status.isRegular()) {
                addFile(status, folder, name, path);
            } else if (status.isDirectory()) {
                others.add(new Directory(path, attributes(status, folder, name)));
            } else if (status.isLink()) {
                String target = calls.linkTarget(folder, name);
                charge(target.length());
                others.add(new SymbolicLink(path, target, attributes(status, folder, name)));
            } else if (status.isPipe() && form == Form.COMPLETE) {
                others.add(new Pipe(path, attributes(status, folder, name)));
            }
            // Sockets and devices hold nothing that a copy could bring back.
        }

        private void addFile(Status status, int folder, String name, String path) throws IOException {
            if (images.contains(path)) {
                return;
            }
            String first = status.links() > 1
                    ? linked.putIfAbsent(status.device() + ":" + status.inode(), path)
                    : null;
            if (first != null) {
                links.add(path, first);
                return;
            }
            if (status.size() > LARGEST_FILE) {
                tree.leftOut.add(path, "larger than 128 TiB");
                return;
            }
            data += Math.min(status.held(), status.size());
            if (data > mostData) {
                throw new InvalidManifest("the volume holds more than %s of data, and this node has no memory to copy more of a "
                        .formatted(ByteSizeText.of(mostData >> 20 << 20)) + "plain folder: keep its volumes on ZFS");
            }
            LiveFile before = known.get(path);
            LiveFile file = before != null && before.isStill(status) ? before : LiveFile.describe(path, status, extended(folder, name));
            charge(file.attributes().extendedBytes());
            files.add(path, file);
        }

        private Attributes attributes(Status status, int folder, String name) throws IOException {
            Attributes attributes = LiveFile.attributes(status, extended(folder, name));
            charge(attributes.extendedBytes());
            return attributes;
        }

        private Map<String, String> extended(int folder, String name) throws IOException {
            return LiveFile.extended(calls, FileCalls.openPath(folder) + "/" + name, false);
        }
    }
}
