package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.Archive.Entry;
import dev.holdfast.backup.archive.Description.Device;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.ManifestFile;
import dev.holdfast.storage.restore.Unpacking;
import dev.holdfast.storage.volume.ReadableSnapshot.Layout;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Single names of a backup: lists them, and fetches one file. */
final class Browsing {

    static final String FILE = "file";
    static final String FOLDER = "folder";

    private final Repository repository;
    private final String id;
    private final Description description;
    private final Path scratch;

    /** @param scratch an empty folder, by a path without links */
    Browsing(Repository repository, String id, Description description, Path scratch) {
        this.repository = repository;
        this.id = id;
        this.description = description;
        this.scratch = scratch;
    }

    void entries(VolumePath path, boolean recursive, Consumer<Entry> each)
            throws IOException, BackupException, InterruptedException {
        Predicate<String> wanted = name -> name.equals(path.text()) || path.contains(name, recursive);
        AtomicBoolean found = new AtomicBoolean();
        Consumer<Entry> shown = entry -> {
            found.set(true);
            if (!entry.path().equals(path.text()) || !entry.kind().equals(FOLDER)) {
                each.accept(entry);
            }
        };
        if (description.layout() == Layout.PARTS) {
            manifest().list(wanted, item -> shown.accept(entry(item)));
        } else {
            listFiles(path, recursive, wanted, shown);
        }
        description.devices().stream()
                .filter(device -> wanted.test(device.file()))
                .map(this::entry)
                .forEach(shown);
        if (!found.get()) {
            throw notFound(path);
        }
    }

    private void listFiles(VolumePath path, boolean recursive, Predicate<String> wanted, Consumer<Entry> each)
            throws BackupException, InterruptedException {
        String root = description.root();
        VolumePath from = path.passable();
        List<String> arguments =
                recursive || !from.equals(path) ? List.of("--recursive", from.below(root)) : List.of(from.below(root));
        Node.list(repository, id, arguments, node -> {
            if ((node.path() + "/").startsWith(root + "/")) {
                String name = node.path().equals(root) ? "" : node.path().substring(root.length() + 1);
                if (wanted.test(name)) {
                    each.accept(node.entry(name));
                }
            }
        });
    }

    private ManifestFile manifest() throws IOException, BackupException, InterruptedException {
        Path file = scratch.resolve(Description.MANIFEST);
        try (OutputStream out = Files.newOutputStream(file)) {
            repository.dump(id, "/" + Description.VOLUME + "/" + Description.MANIFEST, out);
        }
        return ManifestFile.open(file);
    }

    private static Entry entry(ManifestFile.Item item) {
        return new Entry(
                item.path(), item.kind().name().toLowerCase(Locale.ROOT), item.bytes(), item.mode(), item.modified());
    }

    private Entry entry(Device device) {
        return new Entry(device.file(), FILE, device.bytes(), 0600, description.dataAt());
    }

    /** The new file gets the time and the nine usual bits of the mode. It is deleted again unless it is whole. */
    void get(VolumePath path, Path to, Progress progress) throws IOException, BackupException, InterruptedException {
        FileChannel file = Restoring.create(to);
        boolean whole = false;
        try (file) {
            Entry entry = fetch(path, file, progress);
            Files.setLastModifiedTime(to, FileTime.from(entry.modified()));
            Files.setAttribute(to, "unix:mode", entry.mode() & 0777);
            file.force(true);
            whole = true;
        } finally {
            if (!whole) {
                Files.deleteIfExists(to);
            }
        }
    }

    private Entry fetch(VolumePath path, FileChannel to, Progress progress)
            throws IOException, BackupException, InterruptedException {
        Optional<Device> device = description.devices().stream()
                .filter(each -> each.file().equals(path.text()))
                .findFirst();
        if (device.isPresent()) {
            SparseOutput.fetch(
                    repository,
                    device.get().snapshot(),
                    "/" + path.text(),
                    device.get().bytes(),
                    to,
                    progress);
            return entry(device.get());
        }
        return description.layout() == Layout.PARTS ? fetchParts(path, to, progress) : fetchFile(path, to, progress);
    }

    private Entry fetchParts(VolumePath path, FileChannel to, Progress progress)
            throws IOException, BackupException, InterruptedException {
        ManifestFile manifest = manifest();
        List<ManifestFile.Item> items = new ArrayList<>();
        manifest.list(path.text()::equals, items::add);
        Entry entry = oneFile(path, items.stream().map(Browsing::entry).toList());
        ManifestFile.Item item = items.getFirst();
        if (entry.bytes() > 0) {
            restore(VolumePath.ofBytes(item.stored()), item.bytes(), progress);
        }
        Path tree = scratch.resolve(Description.VOLUME).resolve(description.folder());
        new Unpacking(tree, done -> progress.at("checking", done, item.bytes())).one(manifest, item, to);
        return entry;
    }

    private Entry fetchFile(VolumePath path, FileChannel to, Progress progress)
            throws IOException, BackupException, InterruptedException {
        List<Entry> found = new ArrayList<>();
        listFiles(path, false, path.text()::equals, found::add);
        Entry entry = oneFile(path, found);
        if (path.passable().equals(path)) {
            SparseOutput.fetch(repository, id, path.below(description.root()), entry.bytes(), to, progress);
            return entry;
        }
        restore(path, entry.bytes(), progress);
        String wanted = path.below(description.root());
        int top = Names.absolute(scratch).length();
        try (Stream<Path> fetched = Files.walk(scratch)) {
            Path file = fetched.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS))
                    .filter(each -> VolumePath.ofBytes(Names.absolute(each).substring(top))
                            .text()
                            .equals(wanted))
                    .findFirst()
                    .orElseThrow(() -> new SnapshotDamaged("'" + path.text() + "' did not come back"));
            SparseOutput.copy(file, entry.bytes(), to, progress);
        }
        return entry;
    }

    private void restore(VolumePath path, long bytes, Progress progress) throws BackupException, InterruptedException {
        repository.restore(id, scratch, List.of("--include", path.pattern(description.root())), bytes, progress);
    }

    private Entry oneFile(VolumePath path, List<Entry> found) throws BackupException {
        if (found.isEmpty()) {
            throw notFound(path);
        }
        if (found.size() > 1) {
            throw new BackupException(
                    Kind.OTHER,
                    found.size() + " names read as '" + path.text() + "', because they are not UTF-8."
                            + " Restore the whole backup into a folder.");
        }
        Entry entry = found.getFirst();
        if (!entry.kind().equals(FILE)) {
            String what = entry.kind().equals("other") ? "a special file" : "a " + entry.kind();
            throw new BackupException(Kind.OTHER, "'" + path.text() + "' is " + what + ". Name a regular file.");
        }
        return entry;
    }

    private BackupException notFound(VolumePath path) {
        return new BackupException(
                Kind.OTHER,
                "Backup " + Backup.shortId(id) + " has no '" + path.text()
                        + "'. List its files with: holdfast backup ls");
    }
}
