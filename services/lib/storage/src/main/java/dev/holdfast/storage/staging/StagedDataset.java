package dev.holdfast.storage.staging;

import dev.holdfast.storage.volume.FileSystemSync;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.zfs.RecordSize;
import dev.holdfast.storage.zfs.command.Zfs;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import dev.holdfast.storage.zfs.command.ZfsStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** In a dataset of its own, {@code DATASET/_import-GUEST}, which becomes {@code DATASET/GUEST/live} by a rename. */
final class StagedDataset implements StagedVolume {

    /** Set on it, and so on the live volume that it becomes. */
    private static final String PROPERTY = "holdfast:import";
    private static final String PARTIAL = "partial";
    private static final String WHOLE = "whole";
    private static final String NEW = "new";
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int PIECE = 1 << 20;

    private final Zfs zfs = new ZfsCommand(LIMIT);
    private final Path mount;
    private final String staged;
    private final String live;
    private final String root;

    StagedDataset(Path volumes, String root, String guest) {
        this.mount = StagedVolume.place(volumes).resolve(guest);
        this.root = root;
        this.staged = root + "/_import-" + guest;
        this.live = root + "/" + guest + "/live";
    }

    @Override
    public Stage stage() throws IOException {
        return property(staged, PROPERTY)
                .map(value -> value.equals(WHOLE) ? Stage.WHOLE : Stage.PARTIAL)
                .orElse(Stage.NOTHING);
    }

    @Override
    public Path open() throws IOException {
        if (stage() == Stage.NOTHING) {
            zfs.run(List.of("zfs", "create", "-o", "canmount=noauto", "-o", "atime=off", "-o", "readonly=off", "-o",
                    "mountpoint=" + mount, "-o", PROPERTY + "=" + PARTIAL, staged));
        }
        if (!isMounted()) {
            Files.createDirectories(mount);
            zfs.run(List.of("zfs", "mount", staged));
            Files.setPosixFilePermissions(mount, OWN);
        }
        return mount;
    }

    @Override
    public Path openForDisks() throws IOException {
        Path folder = open();
        RecordSize.fitToDisks(zfs, staged);
        return folder;
    }

    /** A property is on the disk with all that was written before it. */
    @Override
    public void complete() throws IOException {
        if (isMounted()) {
            FileSystemSync.of(mount);
            zfs.runOnceFree(List.of("zfs", "unmount", staged));
        }
        zfs.run(List.of("zfs", "set", PROPERTY + "=" + WHOLE, staged));
    }

    /** Not a ZFS clone, which would keep its original from being deleted. */
    @Override
    public void copyFrom(String guest, String snapshot, LongConsumer done) throws IOException {
        String source = zfs.run(List.of("zfs", "get", "-Hp", "-r", "-o", "value,name", "guid", root + "/" + guest)).stream()
                .filter(line -> line.startsWith(snapshot + "\t")).map(line -> line.substring(snapshot.length() + 1))
                .findFirst().orElseThrow(() -> Failure.noSnapshot(snapshot));
        if (zfs.run(List.of("zfs", "list", "-H", "-o", "name", "-t", "filesystem,volume", "-r", source.replaceFirst("@.*", ""))).size() > 1) {
            throw new IOException("its volume has child datasets. Copy it with 'backup restore --as' instead");
        }
        zfs.runOnceFree(List.of("zfs", "destroy", "-r", staged), "does not exist");
        try (ZfsStream send = zfs.start(List.of("zfs", "send", source)); ZfsStream receive = zfs.start(List.of("zfs", "receive", "-u", staged))) {
            long bytes = 0;
            for (byte[] piece = send.output().readNBytes(PIECE); piece.length > 0; piece = send.output().readNBytes(PIECE)) {
                receive.input().write(piece);
                bytes += piece.length;
                done.accept(bytes);
            }
            receive.input().close();
            send.finish(LIMIT);
            receive.finish(LIMIT);
        }
        zfs.runOnceFree(List.of("zfs", "destroy", source.replaceFirst("[^@]*", staged)));
        for (String property : List.of("canmount=noauto", "atime=off", "readonly=off", "mountpoint=" + mount, PROPERTY + "=" + PARTIAL)) {
            zfs.run(List.of("zfs", "set", property, staged));
        }
    }

    @Override
    public void discard() throws IOException {
        if (stage() != Stage.NOTHING) {
            zfs.runOnceFree(List.of("zfs", "destroy", staged));
        }
    }

    /** Nothing is lost between the two commands: what is destroyed is empty, and ZFS destroys nothing that has snapshots. */
    @Override
    public boolean takeOver(Path mountedAt) throws IOException {
        if (stage() != Stage.WHOLE) {
            return false;
        }
        zfs.runOnceFree(List.of("zfs", "destroy", live));
        zfs.runOnceFree(List.of("zfs", "rename", staged, live));
        return true;
    }

    @Override
    public void markNew(Path mountedAt) throws IOException {
        zfs.run(List.of("zfs", "set", PROPERTY + "=" + NEW, live));
    }

    @Override
    public boolean isNew(Path mountedAt) throws IOException {
        return property(live, PROPERTY).isPresent();
    }

    @Override
    public void started() throws IOException {
        zfs.run(List.of("zfs", "inherit", PROPERTY, live));
    }

    boolean liveHasSnapshots() throws IOException {
        return !zfs.run(List.of("zfs", "list", "-H", "-o", "name", "-t", "snapshot", "-r", live)).isEmpty();
    }

    private boolean isMounted() throws IOException {
        return property(staged, "mounted").filter("yes"::equals).isPresent();
    }

    /** Empty if it has none, or is not there. */
    private Optional<String> property(String dataset, String name) throws IOException {
        return zfs.tryRun(List.of("zfs", "get", "-H", "-o", "value", name, dataset), "does not exist")
                .flatMap(lines -> lines.stream().findFirst())
                .filter(value -> !value.equals("-"));
    }
}
