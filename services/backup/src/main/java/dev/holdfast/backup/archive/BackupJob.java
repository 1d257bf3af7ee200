package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.Description.Device;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.backup.restic.Repository.Summary;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.spec.GuestSpecText;
import dev.holdfast.storage.manifest.ManifestFile;
import dev.holdfast.storage.manifest.ManifestFile.Counts;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.ReadableSnapshot.Layout;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** One attempt to make a backup. */
final class BackupJob {

    /** The summary's added bytes include those of the devices. */
    record Made(Summary summary, Description description) {}

    private static final String SPEC = "guest.yaml";
    private static final String TREE = "tree";

    private final Repository repository;
    private final String guest;
    private final ReadableSnapshot source;
    private final Archive.Job job;
    private final Progress progress;
    private final String run = Tags.RUN + UUID.randomUUID();
    private long addedByDevices;

    BackupJob(Repository repository, String guest, ReadableSnapshot source, Archive.Job job, Progress progress) {
        this.repository = repository;
        this.guest = guest;
        this.source = source;
        this.job = job;
        this.progress = progress;
    }

    /**
     * Stores the devices, then the rest.
     *
     * @param stage where restic runs; made anew, and deleted in the end
     * @param parent the backup whose unchanged files are not read again; null to read all
     * @throws IOException if the source cannot be read
     */
    Made run(Path stage, String parent) throws IOException, BackupException, InterruptedException {
        Path folder = source.folder().toAbsolutePath();
        boolean parts = source.layout() == Layout.PARTS;
        String name = parts ? TREE : folder.getFileName().toString();
        if (!Description.isName(name)) {
            throw new IOException("the name of the folder " + folder + " may have only letters, digits and . _ + -");
        }
        FileCount plain = parts ? null : FileCount.of(source, progress);
        Counts counts =
                parts ? ManifestFile.open(folder.resolve(Description.MANIFEST)).counts() : plain.counts();
        source.requireIntact();
        Description description = new Description(
                GuestSpecText.yaml(job.spec()),
                job.spec().command(),
                job.cluster(),
                job.clusterId(),
                job.nodeAddresses(),
                job.node(),
                job.dataAt(),
                source.layout(),
                name,
                counts,
                devices(),
                parts ? List.of() : plain.thin());
        try {
            long own = prepare(stage, parts ? folder : folder.getParent(), description);
            Summary summary = store(stage, description, parent);
            requireWhole(summary, counts.storedFiles() + 2, counts.storedBytes() + own);
            return new Made(
                    new Summary(
                            summary.id(),
                            summary.files(),
                            summary.bytes(),
                            summary.added() + addedByDevices,
                            summary.remarks()),
                    description);
        } catch (BackupException failed) {
            if (failed.kind() == Kind.SOURCE) {
                leaveNote(failed);
            }
            throw failed;
        } finally {
            FileTree.delete(stage);
        }
    }

    /**
     * restic follows a link on the way to what it is given, and stores it as a folder: so the path in the snapshot is the same on
     * every node.
     *
     * @return the bytes of the two files that it wrote
     */
    private static long prepare(Path stage, Path volume, Description description) throws BackupException {
        try {
            FileTree.delete(stage);
            Files.createDirectories(
                    stage, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.createSymbolicLink(stage.resolve(Description.VOLUME), volume);
            return write(stage.resolve(SPEC), description.yaml().getBytes(StandardCharsets.UTF_8))
                    + write(stage.resolve(Description.FILE), description.encode());
        } catch (IOException failed) {
            throw new BackupException(Kind.OTHER, "Cannot write to the work folder: " + Archive.describe(failed));
        }
    }

    /** The specification may hold secrets, and restic gives the mode back. */
    private static long write(Path file, byte[] bytes) throws IOException {
        Files.write(
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
                bytes);
        return bytes.length;
    }

    private Summary store(Path stage, Description description, String parent)
            throws BackupException, InterruptedException {
        try {
            return repository.backup(stage, arguments(description, parent), progress);
        } catch (BackupException failed) {
            if (parent == null || failed.kind() != Kind.DAMAGED) {
                throw failed;
            }
            // The damage may be in the parent alone.
            return repository.backup(stage, arguments(description, null), progress);
        }
    }

    /**
     * Only a backup that the log knows is a parent: restic would otherwise choose one, which anybody with the password can forge.
     *
     * <p>Size and time do not tell whether a part is the same. Parts that were written in one tick of the clock have the same of
     * both, and change places when the guest renames files. Their inodes tell them apart; only their ctime means nothing, for it
     * changes with each link. ZFS keeps inode and ctime from node to node, so nothing has to be ignored there.
     */
    private List<String> arguments(Description description, String parent) {
        List<String> arguments = flags(Tags.BACKUP);
        arguments.addAll(List.of("--tag", Tags.DATA_AT + job.dataAt()));
        if (source.snapshot().leftOut() != null) {
            arguments.addAll(List.of("--tag", Tags.LEFT_OUT));
        }
        description.devices().forEach(device -> arguments.addAll(List.of("--tag", Tags.NEEDS + device.snapshot())));
        arguments.addAll(parent == null ? List.of("--force") : List.of("--parent", parent));
        if (description.layout() == Layout.PARTS) {
            arguments.addAll(List.of("--ignore-ctime", Description.VOLUME + "/" + Description.MANIFEST));
        }
        arguments.addAll(List.of(Description.VOLUME + "/" + description.folder(), SPEC, Description.FILE));
        return arguments;
    }

    private List<String> flags(String kind) {
        return new ArrayList<>(List.of("--host", guest, "--tag", kind, "--tag", run));
    }

    private void requireWhole(Summary summary, long files, long bytes) throws BackupException {
        String problem = null;
        if (summary.files() != files || summary.bytes() != bytes) {
            problem = "restic stored %d files with %d bytes, but there must be %d with %d"
                    .formatted(summary.files(), summary.bytes(), files, bytes);
        } else if (!Files.isDirectory(source.folder())) {
            problem = source.folder() + " is gone";
        }
        try {
            source.requireIntact();
        } catch (IOException taken) {
            problem = Archive.describe(taken);
        }
        if (problem != null) {
            throw unreadable(
                    guest,
                    problem
                            + (summary.remarks().isBlank()
                                    ? ""
                                    : " (" + summary.remarks().strip() + ")"));
        }
    }

    static BackupException unreadable(String guest, String problem) {
        return new BackupException(
                Kind.SOURCE,
                "The replica of " + guest + " could not be read whole: " + problem
                        + ". This backup does not count. If it happens again, check the storage of this node.");
    }

    /** Without the note the snapshot is listed, and refused when it is opened. */
    private void leaveNote(BackupException failure) throws InterruptedException {
        byte[] note = "The backup with this run's tag failed.\n".getBytes(StandardCharsets.UTF_8);
        try {
            repository.backupStream(
                    "failed.txt", flags(Tags.FAILED), note.length, out -> out.write(note), Progress.NONE);
        } catch (BackupException too) {
            failure.addSuppressed(too);
        }
    }

    private List<Device> devices() throws IOException, BackupException, InterruptedException {
        List<Device> devices = new ArrayList<>();
        for (Map.Entry<String, Path> each : new TreeMap<>(source.devices()).entrySet()) {
            String file = imageName(each.getKey());
            try (FileChannel device = FileChannel.open(each.getValue())) {
                devices.add(store(file, device.size(), Channels.newInputStream(device)));
            }
        }
        for (ReadableSnapshot.Disk image : source.images()) {
            try (InputStream content = image.content().get()) {
                devices.add(store(image.name(), image.bytes(), content));
            }
        }
        return devices;
    }

    private Device store(String file, long length, InputStream content) throws BackupException, InterruptedException {
        long[] data = new long[1];
        Summary summary = repository.backupStream(
                file, flags(Tags.DEVICE), length, out -> data[0] = copy(content, length, out), progress);
        addedByDevices += summary.added();
        return new Device(file, summary.id(), length, data[0]);
    }

    /** One that no file of the guest has: the image from an earlier restore may still lie there. */
    private String imageName(String device) {
        String name = device.replace('/', '+') + ".zvol";
        while (Files.exists(source.folder().resolve(name), LinkOption.NOFOLLOW_LINKS)) {
            name += "+";
        }
        return name;
    }

    /** @return how many bytes an image of it takes */
    private long copy(InputStream device, long length, OutputStream to) throws IOException {
        byte[] block = new byte[SparseOutput.BLOCK];
        long data = 0;
        for (long at = 0; at < length; at += block.length) {
            source.requireIntact();
            int wanted = (int) Math.min(block.length, length - at);
            int read = device.readNBytes(block, 0, wanted);
            if (read < wanted) {
                throw new IOException("a block device ended after " + (at + read) + " of " + length + " bytes");
            }
            data += SparseOutput.isZeros(block, read) ? 0 : read;
            to.write(block, 0, read);
        }
        return data;
    }
}
