package dev.holdfast.node.room;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** The size and use of a file system as df(1) counts its percentage: blocks that are reserved for root are part of neither. */
record DiskSpace(long sizeBytes, long usedBytes) {

    static DiskSpace of(Path folder) throws IOException {
        FileStore store = Files.getFileStore(folder);
        long used = Math.max(0, store.getTotalSpace() - store.getUnallocatedSpace());
        return new DiskSpace(used + store.getUsableSpace(), used);
    }

    /** False also if one of them cannot be reached. */
    static boolean isShared(Path one, Path other) {
        try {
            return Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"));
        } catch (IOException unreachable) {
            return false;
        }
    }
}
