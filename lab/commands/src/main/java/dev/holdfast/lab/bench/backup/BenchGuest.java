package dev.holdfast.lab.bench.backup;

import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/** A guest that does not run, on a directory volume. */
final class BenchGuest {

    static final String NAME = "bench";

    private static final String NODE = "a";
    private static final String SPEC = """
            name: bench
            command: [/bin/sleep, infinity]
            address: 127.0.0.50
            port: 8080
            probe: {kind: tcp}
            """;

    private final DirectoryDriver driver;
    private long sequence;

    BenchGuest(Path volumes) throws IOException {
        driver = DirectoryDriver.open(volumes);
        driver.create(NAME);
    }

    /** The parent is null for the first backup. */
    static Archive.Job job(String parent, Instant dataAt) {
        GuestSpec spec = switch (GuestSpecFile.parse(NAME, SPEC)) {
            case GuestSpecReading.Accepted accepted -> accepted.spec();
            case GuestSpecReading.Refused refused ->
                throw new IllegalStateException(refused.problems().toString());
        };
        return new Archive.Job(spec, "bench", "bench", Map.of(NODE, "127.0.0.1"), NODE, dataAt, parent, false);
    }

    Path live() {
        return driver.livePath(NAME);
    }

    /** Takes a snapshot, deletes the one before it, and opens it for a backup. */
    ReadableSnapshot snapshot() throws IOException {
        long number = ++sequence;
        SnapshotRequest request = new SnapshotRequest(
                NAME,
                1,
                number,
                NODE,
                new Incarnation(1, 1),
                () -> Duration.ofSeconds(number),
                Pause.NOT_RUNNING,
                Duration.ofHours(1));
        return switch (driver.snapshot(request)) {
            case SnapshotOutcome.Taken taken -> {
                driver.retain(NAME, 1, Set.of());
                yield driver.read(NAME, taken.snapshot().id());
            }
            case SnapshotOutcome.Dropped dropped -> throw new IOException("no snapshot was taken: " + dropped);
        };
    }
}
