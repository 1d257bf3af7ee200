package dev.holdfast.storage.directory;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.Scrub;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;

/** Short forms for tests of the scrub. */
public final class Scrubs {
    public static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    private Scrubs() {}

    public static Scrub of(Store store) {
        return store.driver.scrub(Store.GUEST).orElseThrow();
    }

    public static Scrub.Order order(Store store, Instant now, Pace pace, Mirror mirror) throws IOException {
        return new Scrub.Order(
                InstantSource.fixed(now), pace, store.driver.hasLive(Store.GUEST), mirror, _ -> false, false);
    }

    /** Does what is due, and returns what is known of the stored copy. */
    public static CopyCheck run(Store store, Instant now, Pace pace) throws IOException {
        of(store).run(order(store, now, pace, null));
        return of(store).result("node", false);
    }

    /** Begins new passes, as a person can. */
    public static CopyCheck ask(Store store) throws IOException {
        Files.createFile(store.guestFolder().resolve("scrub-now"));
        return run(store, NOW, Pace.NONE);
    }

    public static CopyCheck live(Store store) throws IOException {
        return of(store).result("node", true);
    }

    /** Spoils one sector as a disk does, without a new time of change. */
    public static void rot(Path file, long offset) throws IOException {
        FileTime changed = Files.getLastModifiedTime(file);
        byte[] garbage = new byte[512];
        new Random(offset).nextBytes(garbage);
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
            disk.seek(offset);
            disk.write(garbage);
        }
        Files.setLastModifiedTime(file, changed);
    }

    /** Brings the target to that snapshot as a transfer does, and returns the bytes that it took. */
    public static int transfer(Store owner, Store target, StoredSnapshot snapshot) throws IOException {
        Optional<String> base = target.driver
                .newestCommon(Store.GUEST, owner.driver.bases(Store.GUEST, snapshot.id()))
                .map(StoredSnapshot::id);
        byte[] stream = owner.stream(base, snapshot.id());
        target.receiveWhole(stream);
        target.driver.standBy(Store.GUEST);
        return stream.length;
    }
}
