package dev.holdfast.storage.image;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** The blocks that snapshots took from live disks: all that QEMU says were written, and all of a disk that was read whole. */
final class WrittenBlocks {
    private final Map<String, BitSet> byDisk = new HashMap<>();

    synchronized void add(String disk, int block) {
        byDisk.computeIfAbsent(disk, _ -> new BitSet()).set(block);
    }

    synchronized boolean contains(String disk, int block) {
        return byDisk.containsKey(disk) && byDisk.get(disk).get(block);
    }
}
