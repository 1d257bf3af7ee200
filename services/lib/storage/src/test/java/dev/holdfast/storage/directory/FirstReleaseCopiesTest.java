package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.FileTrees;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads what the first release wrote, commit 0de7403: the folder of a node with three snapshots of one guest, the last of
 * its live volume as it is, the first as a full stream, and the second as an increment.
 */
class FirstReleaseCopiesTest {

    @TempDir
    Path folder;

    private Store old;
    private List<StoredSnapshot> snapshots;

    @BeforeEach
    void unpack() throws Exception {
        Process tar = new ProcessBuilder("tar", "xzf", "-").directory(folder.toFile()).start();
        try (InputStream packed = getClass().getResourceAsStream("first-release.tar.gz"); var into = tar.getOutputStream()) {
            packed.transferTo(into);
        }
        assertThat(tar.waitFor()).isZero();
        old = store("a", false);
        snapshots = old.driver.snapshots(Store.GUEST);
    }

    @Test
    void itsStoreOpensAndSendsWhatItSent() throws Exception {
        assertThat(snapshots).extracting(one -> one.snapshot().sequence()).containsExactly(1L, 2L, 3L);
        assertThat(old.stream(Optional.empty(), snapshots.get(0).id())).isEqualTo(bytes("full"));
        assertThat(old.stream(Optional.of(snapshots.get(0).id()), snapshots.get(1).id())).isEqualTo(bytes("increment"));
    }

    @Test
    void itsStreamsAreReceivedAndPromoted() throws Exception {
        Store target = store("b", true);
        target.receiveWhole(bytes("full"));
        assertThat(target.receiveWhole(bytes("increment"))).isEqualTo(snapshots.get(1));

        target.promote(2);

        assertThat(described(target)).isEqualTo(described(old));
    }

    @Test
    void whatIsTakenForItIsWhatItWouldHaveTaken() throws Exception {
        assertThat(entries(old.snapshot(1, 4))).isEqualTo(entries(snapshots.get(2)));
    }

    @Test
    void aCompleteSnapshotBuildsOnOneOfItsOwn() throws Exception {
        Store target = store("b", true);
        target.receiveWhole(old.stream(Optional.empty(), snapshots.get(2).id()));
        old = store("a", true);
        StoredSnapshot complete = old.snapshot(1, 4);
        byte[] increment = old.stream(Optional.of(snapshots.get(2).id()), complete.id());

        target.receiveWhole(increment);
        target.promote(2);

        assertThat(increment.length).as("no content is sent again").isLessThan(4096);
        assertThat(target.live().resolve("pipe")).exists();
        assertThat(described(target)).isEqualTo(described(old));
        assertThat(Files.getAttribute(target.live().resolve("data/table"), "unix:nlink")).isEqualTo(2);
    }

    /** The last block of such a file is short, and all zeros; then it is a whole one in a hole. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileOfZerosMayGrowByAHole(boolean complete) throws Exception {
        Path file = old.live().resolve("zeros");
        Files.write(file, new byte[100_000]);
        old.snapshot(1, 4);
        Store owner = store("a", complete);
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(0);
            open.setLength(1_000_000);
        }

        StoredSnapshot grown = owner.snapshot(1, 5);

        Store target = store("b", true);
        target.receiveWhole(owner.stream(Optional.empty(), grown.id()));
        target.promote(2);
        assertThat(target.live().resolve("zeros")).hasBinaryContent(new byte[1_000_000]);
    }

    private Store store(String node, boolean complete) throws IOException {
        Path home = folder.resolve(node);
        return Store.of(home, DirectoryDriver.open(home.resolve("volumes"), Steps.NONE, () -> complete));
    }

    private byte[] bytes(String name) throws IOException {
        return Files.readAllBytes(folder.resolve(name));
    }

    private Map<String, Entry> entries(StoredSnapshot snapshot) throws IOException {
        return Stored.open(old.guestFolder().resolve("snapshots").resolve(snapshot.id())).manifest().entries().stream()
                .collect(Collectors.toMap(Entry::path, Function.identity()));
    }

    /** Without the pipe, which nobody writes to. */
    private static Map<String, String> described(Store store) throws IOException {
        FileTime changed = Files.getLastModifiedTime(store.live());
        Files.deleteIfExists(store.live().resolve("pipe"));
        Files.setLastModifiedTime(store.live(), changed);
        return FileTrees.describe(store.live());
    }
}
