package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.command.Zfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/** Holds the write logs of mirrors on the pool, and under the encryption, of the volumes. */
record MirrorDataset(Zfs zfs, DatasetName root, Path mount) {
    void create() throws IOException {
        if (!mountIfThere()) {
            zfs.tryRun(
                    List.of(
                            "zfs",
                            "create",
                            "-o",
                            "canmount=noauto",
                            "-o",
                            "readonly=off",
                            "-o",
                            "atime=off",
                            "-o",
                            "com.sun:auto-snapshot=false",
                            "-o",
                            "mountpoint=" + mount,
                            name()),
                    "already exists");
            mountIfThere();
        }
        Files.setPosixFilePermissions(mount, PosixFilePermissions.fromString("rwx------"));
    }

    boolean mountIfThere() throws IOException {
        Optional<List<String>> mounted =
                zfs.tryRun(List.of("zfs", "get", "-H", "-o", "value", "mounted", name()), "does not exist");
        if (mounted.isPresent() && !mounted.get().contains("yes")) {
            Files.createDirectories(mount);
            zfs.tryRun(List.of("zfs", "mount", name()), "already mounted");
        }
        return mounted.isPresent();
    }

    private String name() {
        return root.text() + "/_mirror";
    }
}
