package dev.holdfast.storage.promotion;

import dev.holdfast.host.file.FolderCheck;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.ManifestFile;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    /** Takes the name of a file, and the size that it must have at least. */
    interface SizeCheck {
        void check(String file, long leastSize) throws IOException;
    }

    /** The sizes of its images, and 1 for each other file with data. On ZFS, the sizes of the files at its top. */
    static void leastSizes(ReadableSnapshot snapshot, SizeCheck sizes) throws IOException {
        for (ReadableSnapshot.Disk image : snapshot.images()) {
            sizes.check(image.name(), image.bytes());
        }
        if (snapshot.layout() == ReadableSnapshot.Layout.PARTS) {
            ManifestFile.open(snapshot.folder().resolve(Stored.MANIFEST)).forEach(entry -> {
                if (entry instanceof Entry.RegularFile file && file.size() > 0) {
                    sizes.check(Names.readable(file.path()), 1);
                }
            });
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(snapshot.folder())) {
            for (Path file : files) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    sizes.check(file.getFileName().toString(), Files.size(file));
                }
            }
        } catch (DirectoryIteratorException unreadable) {
            throw unreadable.getCause();
        }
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
