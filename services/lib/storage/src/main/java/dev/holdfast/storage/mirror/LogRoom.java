package dev.holdfast.storage.mirror;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.capture.LiveInput;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.volume.Failure;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The room that the write logs of a node may take. What a log holds is written once more, by the replica that shortens it or by its
 * replay. So as much as all logs hold stays free, above what any replica needs.
 */
record LogRoom(Path folder, boolean isPool) {

    /** A log asks after so many bytes. */
    static final long ASKS_EVERY = 8L << 20;

    /** What a log may write before it asks again, and the copy of that. */
    private static final long UNASKED = 2 * (ASKS_EVERY + (1L << 20));

    /** The image store takes no block with less. */
    private static final long FOLDER_RESERVE = 640L << 20;

    /** ZFS keeps a reserve of its own. */
    private static final long POOL_RESERVE = 64L << 20;

    /** A replay leaves as much as it takes, up to this. */
    private static final long AFTER_REPLAY = 64L << 20;

    void requireToGrow() throws IOException {
        File mirrors = folder.toFile();
        long owed = children(mirrors)
                .flatMap(LogRoom::logs)
                .mapToLong(log -> bytes(log) + UNASKED)
                .sum();
        if (mirrors.getUsableSpace() < owed + (isPool ? POOL_RESERVE : FOLDER_RESERVE)) {
            throw new IOException("its disk has too little room for the write log and the next replica");
        }
    }

    /** Before the first write: a replay that fails half-way costs the standby image. Only writes into holes take room. */
    static void requireToReplay(Path log, WriteLogReader reader, Path live) throws IOException {
        long free = live.toFile().getUsableSpace();
        long most = bytes(log.toFile());
        if (free < withReserve(most)) {
            long needed = withReserve(Math.min(most, inHoles(reader.blocksWithData(), live)));
            if (free < needed) {
                throw new Failure.NoSpace(
                        "the replay of its write log needs %s, and %s are free. Make room on the file system of %s"
                                .formatted(inMebibytes(needed), inMebibytes(free), live.getParent()));
            }
        }
    }

    private static long withReserve(long bytes) {
        return bytes + Math.min(bytes, AFTER_REPLAY);
    }

    private static String inMebibytes(long bytes) {
        return ByteSizeText.of(bytes >> 20 << 20);
    }

    private static long inHoles(Map<String, BitSet> written, Path live) throws IOException {
        long bytes = 0;
        for (var file : written.entrySet()) {
            try (LiveInput input = LiveInput.open(live, Names.of(file.getKey().getBytes(StandardCharsets.UTF_8)))) {
                BitSet blocks = file.getValue();
                for (int block = blocks.nextSetBit(0); block >= 0; block = blocks.nextSetBit(block + 1)) {
                    long offset = (long) block * Blocks.BLOCK;
                    bytes += input.nextData(offset) > offset ? Blocks.BLOCK : 0;
                }
            }
        }
        return bytes;
    }

    /** The most that the replay of any log in a volume's folder can need. */
    static long toReplay(Path folder) {
        return withReserve(logs(folder.toFile()).mapToLong(LogRoom::bytes).max().orElse(0));
    }

    static long bytes(File log) {
        return children(log).mapToLong(File::length).sum();
    }

    private static Stream<File> logs(File folder) {
        return children(folder).filter(File::isDirectory);
    }

    /** None if it is gone: other threads delete logs. */
    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }
}
