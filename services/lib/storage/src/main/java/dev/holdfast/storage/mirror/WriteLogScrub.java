package dev.holdfast.storage.mirror;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.scrub.DirectFile;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** Checks what a promotion would replay of a write log, as far as it is durable. The log may grow and be trimmed meanwhile. */
public record WriteLogScrub(VolumeDriver driver, String volume, Mirror mirror, Pace pace) {
    private static final long END = Long.MAX_VALUE;

    /** The damage, for people. Only the next replica heals it. */
    public Optional<String> check() throws IOException {
        Path log =
                VolumeLayout.of(driver.mirrors(), volume).folder().resolve(mirror.epoch() + "-" + mirror.generation());
        long last = Files.isDirectory(log) ? WriteLog.segments(log).stream().reduce(0L, Math::max) : 0;
        long segment = firstNeeded();
        while (segment <= last) {
            Path file = log.resolve(Long.toString(segment));
            OptionalLong next = read(file);
            // The header may just have been written.
            next = next.isPresent() ? next : read(file);
            if (next.isEmpty() && segment >= firstNeeded() && Files.isDirectory(log)) {
                return Optional.of("its write log " + log.getFileName() + " is damaged after snapshot " + segment);
            }
            segment = Math.max(segment + 1, next.orElse(firstNeeded()));
        }
        return Optional.empty();
    }

    private long firstNeeded() throws IOException {
        return driver.newest(volume)
                .map(StoredSnapshot::snapshot)
                .filter(newest -> newest.epoch() == mirror.epoch() && newest.isAtLeast(mirror.base()))
                .map(Snapshot::sequence)
                .orElse(END);
    }

    /** The number of the segment that follows; empty if this one is damaged or missing. */
    private OptionalLong read(Path segment) throws IOException {
        try (DirectFile file = DirectFile.open(segment, pace)) {
            DataInputStream in = new DataInputStream(file.stream());
            long durable = in.readLong();
            if (in.readLong() != ~durable) {
                return OptionalLong.empty();
            }
            Change change = new Change();
            for (long at = WriteLog.HEADER; at < durable; at += change.size()) {
                if (change.read(in).kind() == Change.Kind.CUT) {
                    return OptionalLong.of(change.offset());
                }
            }
            return OptionalLong.of(END);
        } catch (EOFException | Change.Damaged damaged) {
            return OptionalLong.empty();
        }
    }
}
