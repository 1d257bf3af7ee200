package dev.holdfast.storage.promotion;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.file.FolderCheck;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a snapshot holds, as far as it was asked.
 *
 * @param files those of the named files that it holds and that are not empty
 */
record SnapshotContent(boolean isEmpty, List<String> files) {

    /** Reads a manifest, or mounts a dataset. */
    static SnapshotContent of(VolumeDriver driver, String guest, String snapshot, List<String> named)
            throws IOException {
        try (ReadableSnapshot read = driver.read(guest, snapshot)) {
            SnapshotContent content = switch (read.layout()) {
                case PARTS -> of(Stored.open(read.folder()).manifest().entries(), named);
                case FILES -> of(new FolderCheck(read.folder()), named);
            };
            read.requireIntact();
            return content;
        }
    }

    /** The sizes of its images, and 1 for each other file with data. On ZFS, the sizes of the files at its top. */
    static Map<String, Long> leastSizes(ReadableSnapshot snapshot) throws IOException {
        Map<String, Long> sizes = new TreeMap<>();
        snapshot.images().forEach(image -> sizes.put(image.name(), image.bytes()));
        if (snapshot.layout() == ReadableSnapshot.Layout.FILES) {
            for (Path file : FileTree.children(snapshot.folder())) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    sizes.put(file.getFileName().toString(), Files.size(file));
                }
            }
        } else {
            for (Entry entry : Stored.open(snapshot.folder()).manifest().entries()) {
                if (entry instanceof Entry.RegularFile file && file.size() > 0) {
                    sizes.put(Names.readable(file.path()), 1L);
                }
            }
        }
        return sizes;
    }

    private static SnapshotContent of(List<Entry> entries, List<String> named) {
        return new SnapshotContent(
                entries.stream().map(Entry::path).allMatch(path -> path.matches("|lost\\+found(/.*)?")),
                named.stream().filter(file -> holds(entries, file)).toList());
    }

    private static boolean holds(List<Entry> entries, String file) {
        String path = Names.of(file.getBytes(StandardCharsets.UTF_8));
        return entries.stream().filter(entry -> entry.path().equals(path)).anyMatch(entry -> switch (entry) {
            case Entry.RegularFile plain -> plain.size() > 0;
            case Entry.Image image -> image.size() > 0;
            case Entry.HardLink _ -> true;
            case Entry.Directory _, Entry.SymbolicLink _, Entry.Pipe _ -> false;
        });
    }

    private static SnapshotContent of(FolderCheck folder, List<String> named) throws IOException {
        List<String> held = new ArrayList<>();
        for (String file : named) {
            if (hasData(folder, file)) {
                held.add(file);
            }
        }
        return new SnapshotContent(folder.isEmpty(), held);
    }

    static boolean hasData(FolderCheck folder, String file) throws IOException {
        return folder.find(file)
                .filter(found -> found.isRegularFile() && found.size() > 0)
                .isPresent();
    }
}
