package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.Description.Device;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.storage.manifest.ManifestFile;
import dev.holdfast.storage.manifest.ManifestFile.Counts;
import dev.holdfast.storage.restore.RestoredFolder;
import dev.holdfast.storage.restore.ThinFile;
import dev.holdfast.storage.restore.Unpacking;
import dev.holdfast.storage.volume.ReadableSnapshot.Layout;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Brings a whole backup back into a folder. */
final class Restoring {

    private final Repository repository;
    private final String id;
    private final Description description;
    private final Progress progress;

    Restoring(Repository repository, String id, Description description, Progress progress) {
        this.repository = repository;
        this.id = id;
        this.description = description;
        this.progress = progress;
    }

    void into(Path folder) throws IOException, BackupException, InterruptedException {
        try (RestoredFolder restored = RestoredFolder.begin(folder)) {
            requireRoom(folder, description.room());
            Counts counts = description.counts();
            repository.restore(id, restored.scratch(), selection(), description.bytesBesideThinFiles(), progress);
            for (Device device : description.devices()) {
                try (FileChannel image = create(folder.resolve(device.file()))) {
                    SparseOutput.fetch(
                            repository, device.snapshot(), "/" + device.file(), device.bytes(), image, progress);
                }
            }
            Path volume = restored.scratch().resolve(Description.VOLUME);
            Path data = volume.resolve(description.folder());
            for (ThinFile file : description.thin()) {
                file.place(fetch(file, restored.scratch().resolve("thin")), data);
            }
            if (description.layout() == Layout.FILES) {
                restored.adopt(
                        data, counts.files(), counts.bytes(), done -> progress.at("checking", done, counts.bytes()));
            } else {
                new Unpacking(data, done -> progress.at("checking", done, counts.bytes()))
                        .all(manifest(volume), restored);
            }
        }
    }

    /**
     * restic 0.14 writes holes as zeros. Later ones have {@code --sparse}, but fill each chunk from its first byte of data on, so the
     * room would not be known. restic takes either files to include or files to exclude.
     */
    private List<String> selection() {
        if (description.thin().isEmpty()) {
            return List.of("--include", "/" + Description.VOLUME);
        }
        List<String> flags = new ArrayList<>(List.of("--exclude=/*", "--exclude=!/" + Description.VOLUME));
        description
                .thin()
                .forEach(file -> flags.add("--exclude=" + new VolumePath(file.path()).pattern(description.root())));
        return flags;
    }

    private Path fetch(ThinFile file, Path to) throws IOException, BackupException, InterruptedException {
        try (FileChannel image = create(to)) {
            SparseOutput.fetch(repository, id, description.root() + "/" + file.path(), file.bytes(), image, progress);
        }
        return to;
    }

    private ManifestFile manifest(Path volume) throws IOException {
        Path file = volume.resolve(Description.MANIFEST);
        if (!Files.isDirectory(volume, LinkOption.NOFOLLOW_LINKS)
                || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new SnapshotDamaged("it has no manifest");
        }
        ManifestFile manifest = ManifestFile.open(file);
        if (!manifest.counts().equals(description.counts())) {
            throw new SnapshotDamaged("its manifest does not fit its description");
        }
        return manifest;
    }

    /** A new file that only its owner may read. */
    static FileChannel create(Path file) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    private static void requireRoom(Path folder, long bytes) throws IOException, BackupException {
        long free = Files.getFileStore(folder).getUsableSpace();
        if (free < bytes) {
            throw new BackupException(
                    Kind.OTHER,
                    "The restore needs %d MB in %s, and %d MB are free. Free some, or restore elsewhere."
                            .formatted(Math.ceilDiv(bytes, 1_000_000), folder, free / 1_000_000));
        }
    }
}
