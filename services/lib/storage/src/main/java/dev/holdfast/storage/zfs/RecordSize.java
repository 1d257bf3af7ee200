package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.command.Zfs;
import java.io.IOException;
import java.util.List;

/**
 * The records of a dataset that is to get disks of a machine. With the usual 128 KiB, each write of 4 KiB rewrites that much, and
 * each snapshot keeps and sends it. A file keeps the size that it was made with, also in replicas and clones.
 */
public final class RecordSize {

    private static final long FOR_DISKS = 16 << 10;

    private RecordSize() {}

    /** A size that was set on this very dataset stays, and so does a smaller one. */
    public static void fitToDisks(Zfs zfs, String dataset) throws IOException {
        String[] size = zfs.run(List.of("zfs", "get", "-Hp", "-o", "value,source", "recordsize", dataset))
                .getFirst()
                .split("\t");
        if (Long.parseLong(size[0]) > FOR_DISKS && !size[1].equals("local")) {
            zfs.run(List.of("zfs", "set", "recordsize=" + FOR_DISKS, dataset));
        }
    }
}
