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
import dev.holdfast.storage.manifest.EntryRules;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.manifest.InvalidManifest;
import dev.holdfast.storage.volume.PauseLimit;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
        Map<String, LiveFile> rest = new LinkedHashMap<>(files);
        rest.keySet().removeAll(paths);
        return new LiveTree(others, rest, links, leftOut);
    }

    /**
     * @param mostData more is refused: for whoever is to copy it, as {@link #mostData(long)} says
     * @param images files that are left to the image store
     */
    public static LiveTree read(Path live, Form form, Map<String, LiveFile> known, PauseLimit limit, long mostData, Set<String> images)
            throws IOException {
        try (FileCalls calls = new FileCalls()) {
            return new Walk(live, form, known, limit, calls, mostData, images).walk();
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
        private final LiveTree tree =
                new LiveTree(new ArrayList<>(), new LinkedHashMap<>(), new LinkedHashMap<>(), new LeftOut());
        private final Map<Inode, String> linked = new HashMap<>();
        private final Deque<String> folders = new ArrayDeque<>();

        private record Inode(long device, long number) {}

        Walk(Path live, Form form, Map<String, LiveFile> known, PauseLimit limit, FileCalls calls, long mostData, Set<String> images) {
            this.images = images;
            this.live = live;
            this.form = form;
            this.known = known;
            this.limit = limit;
            this.calls = calls;
            this.mostData = mostData;
        }

        LiveTree walk() throws IOException {
            String root = LiveInput.absolute(live);
            Status status = calls.status(FileCalls.ABSOLUTE, root);
            tree.others.add(new Directory("", LiveFile.attributes(status, LiveFile.extended(calls, root, false))));
            folders.push("");
            while (!folders.isEmpty()) {
                String folder = folders.pop();
                try {
                    readFolder(folder);
                } catch (AccessDeniedException denied) {
                    tree.leftOut.add(folder, denied.getReason());
                } catch (NoSuchFileException vanished) {
                    // A running guest deletes folders; the pause has the last word.
                }
            }
            return tree;
        }

        private void readFolder(String folder) throws IOException {
            int named = LiveInput.named(calls, live, folder);
            try {
                List<String> within = new ArrayList<>();
                for (String name : sorted(named, folder)) {
                    limit.check();
                    String path = folder.isEmpty() ? name : folder + "/" + name;
                    if (add(named, name, path)) {
                        within.add(path);
                    }
                }
                within.reversed().forEach(folders::push);
            } finally {
                FileCalls.close(named);
            }
        }

        private List<String> sorted(int named, String folder) throws IOException {
            int open = calls.reopen(named, folder);
            try {
                List<String> names = calls.names(open, folder);
                Collections.sort(names);
                return names;
            } finally {
                FileCalls.close(open);
            }
        }

        /** @return whether it is a folder with more in it */
        private boolean add(int folder, String name, String path) throws IOException {
            Status status;
            try {
                status = calls.status(folder, name);
            } catch (NoSuchFileException vanished) {
                return false;
            }
            Optional<String> unsuitable = EntryRules.whyUnsuitable(form, path);
            if (unsuitable.isPresent()) {
                tree.leftOut.add(path, unsuitable.get());
                return false;
            }
            try {
                return add(status, folder, name, path);
            } catch (NoSuchFileException vanished) {
                return false;
            } catch (AccessDeniedException denied) {
                tree.leftOut.add(path, denied.getReason());
                return false;
            }
        }

        private boolean add(Status status, int folder, String name, String path) throws IOException {
            if (status.isRegular()) {
                addFile(status, folder, name, path);
            } else if (status.isDirectory()) {
                tree.others.add(new Directory(path, attributes(status, folder, name)));
            } else if (status.isLink()) {
                String target = calls.linkTarget(folder, name);
                tree.others.add(new SymbolicLink(path, target, attributes(status, folder, name)));
            } else if (status.isPipe() && form == Form.COMPLETE) {
                tree.others.add(new Pipe(path, attributes(status, folder, name)));
            }
            // Sockets and devices hold nothing that a copy could bring back.
            return status.isDirectory();
        }

        private void addFile(Status status, int folder, String name, String path) throws IOException {
            if (images.contains(path)) {
                return;
            }
            String first = status.links() > 1
                    ? linked.putIfAbsent(new Inode(status.device(), status.inode()), path)
                    : null;
            if (first != null) {
                tree.links.put(path, first);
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
            tree.files.put(path, before != null && before.isStill(status)
                    ? before
                    : LiveFile.describe(path, status, extended(folder, name)));
        }

        private Attributes attributes(Status status, int folder, String name) throws IOException {
            return LiveFile.attributes(status, extended(folder, name));
        }

        private Map<String, String> extended(int folder, String name) throws IOException {
            return LiveFile.extended(calls, FileCalls.openPath(folder) + "/" + name, false);
        }
    }
}
