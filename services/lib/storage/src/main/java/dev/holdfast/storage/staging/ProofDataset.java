package dev.holdfast.storage.staging;

import dev.holdfast.storage.zfs.command.Zfs;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Room in the pool for the copy of one proof: the dataset {@code DATASET/_proofs}, which is there only while the proof lasts. */
public final class ProofDataset {

    /** Guests leave a pool at 95 %, and it is well again below 90 %. */
    private static final int MOST_PERCENT = 90;
    /** ZFS refuses a quota below what an empty dataset takes. */
    private static final long LEAST_QUOTA = 1 << 20;

    private final Zfs zfs = new ZfsCommand(Duration.ofSeconds(60));
    private final String dataset;
    private final Path mount;

    /** Below the node's dataset, to be mounted at that folder. */
    public ProofDataset(String root, Path mount) {
        this.dataset = root + "/_proofs";
        this.mount = mount;
    }

    /** Makes and mounts it, with a quota that keeps the pool from getting full. */
    public void create() throws IOException {
        destroy();
        String pool = dataset.substring(0, dataset.indexOf('/'));
        long available = bytes(pool, "available");
        long quota = available - (available + bytes(pool, "used")) / 100 * (100 - MOST_PERCENT);
        Files.createDirectories(mount);
        zfs.run(List.of(
                "zfs",
                "create",
                "-o",
                "canmount=noauto",
                "-o",
                "readonly=off",
                "-o",
                "com.sun:auto-snapshot=false",
                "-o",
                "quota=" + Math.max(quota, LEAST_QUOTA),
                "-o",
                "mountpoint=" + mount,
                dataset));
        if (!property(dataset, "mounted").orElse("").equals("yes")) {
            zfs.run(List.of("zfs", "mount", dataset));
        }
    }

    /** Deletes it with all that it holds, also the snapshots of other tools; nothing if it is not there. */
    public void destroy() throws IOException {
        if (property(dataset, "type").isPresent()) {
            zfs.runOnceFree(List.of("zfs", "destroy", "-r", dataset));
        }
    }

    private long bytes(String of, String name) throws IOException {
        return Long.parseLong(
                property(of, name).orElseThrow(() -> new IOException("the pool " + of + " is not there")));
    }

    private Optional<String> property(String of, String name) throws IOException {
        return zfs.tryRun(List.of("zfs", "get", "-H", "-p", "-o", "value", name, of), "does not exist")
                .flatMap(lines -> lines.stream().findFirst());
    }
}
