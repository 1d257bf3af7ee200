package dev.holdfast.storage.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.directory.Store;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteLogTest {
    @TempDir
    private Path folder;

    private MirrorStore store;
    private Path disk;
    private Path log;

    /** Segment 2 writes "a" and "b", and segment 3 "c" and "d"; "d" is not flushed. */
    @BeforeEach
    void write() throws IOException {
        Store node = Store.open(folder);
        node.driver.create(Store.GUEST);
        disk = Files.writeString(node.live().resolve("disk"), "....");
        store = new MirrorStore(node.driver, Store.GUEST);
        log = node.driver.mirrors().resolve(Store.GUEST, "1-5");
        try (WriteLog writing = store.begin(1, 5)) {
            for (int at = 0; at < 4; at++) {
                if (at % 2 == 0) {
                    writing.append(new Change().set(Change.Kind.CUT, 2 + at / 2));
                }
                writing.append(letter("disk", at));
                if (at == 2) {
                    writing.sync();
                }
            }
            Files.copy(log.resolve("3"), folder.resolve("before-close"));
        }
        Files.move(folder.resolve("before-close"), log.resolve("3"), StandardCopyOption.REPLACE_EXISTING);
    }

    @ParameterizedTest
    @CsvSource({"2, abcd", "3, ..cd", "4, ...."})
    void aSnapshotGetsWhatCameAfterItsCut(long sequence, String expected) throws IOException {
        store.trim(snapshot(sequence));
        complete(sequence, 5);

        assertThat(disk).hasContent(expected);
    }

    @Test
    void anOrderThatIsReadAgainLeavesNewerDataAlone() throws IOException {
        complete(2, 5);
        Files.writeString(disk, "news");
        complete(2, 5);

        assertThat(disk).hasContent("news");
    }

    @Test
    void anotherGenerationOrAMissingSegmentCompletesNothing() throws IOException {
        assertThatThrownBy(() -> complete(2, 6)).isInstanceOf(Change.Damaged.class);
        assertThatThrownBy(() -> complete(1, 5)).isInstanceOf(Change.Damaged.class);
        Files.delete(log.resolve("3"));
        assertThatThrownBy(() -> complete(2, 5)).isInstanceOf(Change.Damaged.class);
    }

    @Test
    void damageToWhatWasFlushedIsRefusedAndATornEndIsNot() throws IOException {
        int flushed = WriteLog.HEADER + letter("disk", 0).size();
        for (String segment : List.of("2", "3")) {
            for (int at = 0; at < flushed; at++) {
                flip(segment, at);
                assertThatThrownBy(() -> complete(2, 5))
                        .as("byte %d of %s", at, segment)
                        .isInstanceOf(Change.Damaged.class);
                flip(segment, at);
            }
        }
        flip("3", flushed + 10);
        complete(2, 5);

        assertThat(disk).hasContent("abc.");
    }

    @Test
    void noChangeLeavesTheVolume() throws IOException {
        Path outside = Files.writeString(disk.getParent().resolveSibling("outside"), "....");
        Files.createSymbolicLink(disk.resolveSibling("link"), outside);
        Files.createSymbolicLink(disk.resolveSibling("up"), outside.getParent());
        try (VolumeWriter writer = new VolumeWriter(disk.getParent())) {
            for (String name : List.of("../outside", "link", "up/outside", outside.toString())) {
                assertThatThrownBy(() -> writer.apply(letter(name, 0))).as(name).isInstanceOf(IOException.class);
            }
        }
        assertThat(outside).hasContent("....");
    }

    private void flip(String segment, int at) throws IOException {
        byte[] bytes = Files.readAllBytes(log.resolve(segment));
        bytes[at] ^= 4;
        Files.write(log.resolve(segment), bytes);
    }

    private void complete(long sequence, long generation) throws IOException {
        store.complete(
                new Mirror(1, generation, Mirror.Stage.IN_SYNC, "b", snapshot(1), null, 9), snapshot(sequence), 2);
    }

    private static Snapshot snapshot(long sequence) {
        return new Snapshot("id", 1, sequence, Duration.ZERO, "a", Store.LIFE);
    }

    private static Change letter(String file, int at) throws IOException {
        return new Change()
                .set(Change.Kind.WRITE, file, at, 1, new DataInputStream(new ByteArrayInputStream(new byte[] {
                    (byte) ('a' + at)
                })));
    }
}
