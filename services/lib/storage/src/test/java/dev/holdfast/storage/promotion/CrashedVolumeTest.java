package dev.holdfast.storage.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoppedMachine;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The volume that run 1 of a machine left, when it crashed and started again from its mirror. */
class CrashedVolumeTest {

    private static final Set<String> MIRRORED = Set.of("system.raw", "more/data.raw", "added.raw", "tpm");

    @TempDir
    private Path folder;

    private Store owner;
    private String promoted;

    @BeforeEach
    void crash() throws IOException {
        owner = Store.open(folder);
        owner.driver.create(Store.GUEST);
        Files.createDirectory(owner.live().resolve("more"));
        Files.createDirectory(owner.live().resolve("tpm"));
        write("before", "system.raw", "more/data.raw", "tpm/state", "notes.txt");
        try (RandomAccessFile disk =
                new RandomAccessFile(owner.live().resolve("system.raw").toFile(), "rw")) {
            disk.setLength(1L << 30);
        }
        promoted = ((SnapshotOutcome.Taken)
                        owner.driver.snapshot(owner.request(1, 1, Pause.NOT_RUNNING, new StoppedMachine())))
                .snapshot()
                .id();
        write("later!", "system.raw", "more/data.raw", "tpm/state", "tpm/.lock");
    }

    @Test
    void itIsDroppedIfOnlyWhatTheMirrorFollowsHasChanged() throws IOException {
        assertThat(isKept()).isFalse();
        assertThat(owner.driver.hasLive(Store.GUEST)).isFalse();

        owner.promote(3);
        try (RandomAccessFile disk =
                new RandomAccessFile(owner.live().resolve("system.raw").toFile(), "r")) {
            assertThat(disk.read())
                    .as("its disk does not pass for a standby image")
                    .isEqualTo('b');
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"notes.txt", "more/new.txt", "added.raw", "tpm.txt"})
    void itIsKeptForAnyOtherFile(String file) throws IOException {
        write("only here", file);

        assertThat(isKept()).isTrue();
    }

    @Test
    void itIsKeptForAFileThatWasNotYetInThePromotedSnapshot() throws IOException {
        write("only here", "notes.txt");
        owner.snapshot(1, 2);

        assertThat(isKept()).isTrue();
    }

    @Test
    void itIsKeptIfALaterRunHasUsedIt() throws IOException {
        owner.snapshot(2, 1);

        assertThat(isKept()).isTrue();
    }

    private void write(String content, String... files) throws IOException {
        for (String name : files) {
            try (RandomAccessFile file =
                    new RandomAccessFile(owner.live().resolve(name).toFile(), "rw")) {
                file.writeBytes(content);
            }
        }
    }

    private boolean isKept() throws IOException {
        Supersession.Outcome outcome = owner.supersession(Steps.NONE)
                .run(
                        new Supersession.Command(Store.GUEST, 2, Store.LIFE, promoted),
                        new Supersession.MirroredRun(1, MIRRORED));
        assertThat(outcome).isInstanceOf(Supersession.Outcome.Done.class);
        return !owner.driver.asides(Store.GUEST).isEmpty();
    }
}
