package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Takes a volume with many small files through snapshots, a replica and a promotion. It runs in a process with a small heap. */
@NullMarked
final class ManyNames {
    private static final int IN_ONE_FOLDER = 500;

    private final int names;
    private final Store owner;
    private final Store target;
    private long begunNanos = System.nanoTime();

    private ManyNames(Path folder, int names) throws IOException {
        this.names = names;
        this.owner = Store.open(folder.resolve("a"));
        this.target = Store.open(folder.resolve("b"));
    }

    /** Arguments: an empty folder, and the number of names. */
    public static void main(String[] arguments) throws IOException {
        new ManyNames(Path.of(arguments[0]), Integer.parseInt(arguments[1])).run();
    }

    private void run() throws IOException {
        owner.driver.create(Store.GUEST);
        fill();
        done("make the files");
        SnapshotOutcome.Taken initial = snapshot(1);
        StoredSnapshot first = initial.snapshot();
        done("first snapshot, with a pause of " + initial.pause().toMillis() + " ms");
        send(Optional.empty(), first);
        done("first replica");
        Files.writeString(owner.live().resolve("spool/mail-10"), "changed");
        Files.move(owner.live().resolve("spool/mail-20"), owner.live().resolve("spool/renamed"));
        SnapshotOutcome.Taken taken = snapshot(2);
        StoredSnapshot second = taken.snapshot();
        done("next snapshot, with a pause of " + taken.pause().toMillis() + " ms");
        send(Optional.of(first.id()), second);
        done("next replica");
        target.promoteOrFail(2);
        done("promotion");
        assertThat(target.live().resolve("spool/mail-10")).hasContent("changed");
        assertThat(target.live().resolve("spool/renamed")).hasContent("mail 20");
        assertThat(target.driver.divergence(Store.GUEST, second.id()).same()).isTrue();
        done("comparison");
        try (Stream<Path> promoted = Files.walk(target.live())) {
            assertThat(promoted.count()).isEqualTo(names + 1);
        }
        Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("VmHWM"))
                .forEach(System.out::println);
    }

    /** Half of the names are in one folder. One file in ten has data, so that a million fit on a small disk. */
    private void fill() throws IOException {
        Path folder = Files.createDirectory(owner.live().resolve("spool"));
        for (int name = 1; name < names; name++) {
            if (name >= names / 2 && name % IN_ONE_FOLDER == 0) {
                folder = Files.createDirectory(owner.live().resolve("user-" + name));
            } else {
                Files.writeString(folder.resolve("mail-" + name), name % 10 == 0 ? "mail " + name : "");
            }
        }
    }

    /** The pause has no limit here, so that a slow host prints it and does not fail. */
    private SnapshotOutcome.Taken snapshot(long sequence) {
        SnapshotOutcome outcome = owner.driver.snapshot(new SnapshotRequest(
                Store.GUEST,
                1,
                sequence,
                "a",
                Store.LIFE,
                () -> Duration.ZERO,
                Pause.NOT_RUNNING,
                Duration.ofHours(1),
                null));
        assertThat(outcome).isInstanceOf(SnapshotOutcome.Taken.class);
        return (SnapshotOutcome.Taken) outcome;
    }

    private void send(Optional<String> base, StoredSnapshot snapshot) throws IOException {
        Path stream = owner.folder.resolve("stream");
        try (Increment increment = owner.driver.increment(Store.GUEST, base, snapshot.id());
                OutputStream out = Files.newOutputStream(stream)) {
            increment.writeTo(out);
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(stream))) {
            assertThat(target.driver.receive(Store.GUEST, in)).isInstanceOf(ReceiveOutcome.Stored.class);
        }
    }

    private void done(String step) {
        System.out.printf("%d names, %s: %.1f s%n", names, step, (System.nanoTime() - begunNanos) / 1e9);
        begunNanos = System.nanoTime();
    }
}
