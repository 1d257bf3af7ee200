package dev.holdfast.storage.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.SnapshotOutcome.Taken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A guest that runs as its own user puts other things in the place of its files while a node that may read all copies them. */
@Timeout(60)
class SwappedFileTest {

    private static final String SECRET = "the secret of another user";

    @TempDir
    Path folder;

    private Store store;
    private Path live;

    @BeforeEach
    void aSecretOutsideTheVolume() throws IOException {
        store = Store.open(folder.resolve("a"));
        store.driver.create(Store.GUEST);
        live = store.live();
        Files.createDirectory(folder.resolve("outside"));
        Files.writeString(folder.resolve("outside/file"), SECRET);
    }

    @Test
    void onlyARegularFileIsOpenedAndNothingWaits() throws Exception {
        Files.createSymbolicLink(live.resolve("link"), folder.resolve("outside/file"));
        Files.createSymbolicLink(live.resolve("folder"), folder.resolve("outside"));
        Files.createDirectory(live.resolve("directory"));
        new ProcessBuilder("mkfifo", live.resolve("pipe").toString()).start().waitFor();

        for (String path : new String[] {"link", "folder/file", "directory", "pipe", "../../../../outside/file"}) {
            assertThatThrownBy(() -> LiveInput.open(live, path).close()).as(path).isInstanceOf(NoSuchFileException.class);
        }
    }

    @Test
    void whatIsSwappedWhileItIsCopiedLetsNothingIntoTheCopy() throws Exception {
        Path file = live.resolve("file");
        Path sub = live.resolve("sub");
        AtomicBoolean over = new AtomicBoolean();
        Thread guest = Thread.ofPlatform().start(() -> swap(file, sub, over));
        int taken = 0;
        try {
            // One that sees a swap is dropped, and by chance each of the first may.
            for (int sequence = 1; sequence <= (taken == 0 ? 1000 : 25); sequence++) {
                if (store.trySnapshot(1, sequence) instanceof Taken one) {
                    taken++;
                    byte[] copy = store.stream(Optional.empty(), one.snapshot().id());
                    assertThat(new String(copy, StandardCharsets.ISO_8859_1)).doesNotContain(SECRET);
                    store.driver.retain(Store.GUEST, 1, java.util.Set.of());
                }
            }
        } finally {
            over.set(true);
            guest.join();
        }
        assertThat(taken).isPositive();
    }

    private void swap(Path file, Path sub, AtomicBoolean over) {
        try {
            while (!over.get()) {
                Files.writeString(file, "mine");
                Files.createDirectory(sub);
                Files.writeString(sub.resolve("file"), "mine");
                Files.delete(file);
                Files.createSymbolicLink(file, folder.resolve("outside/file"));
                Files.delete(sub.resolve("file"));
                Files.delete(sub);
                Files.createSymbolicLink(sub, folder.resolve("outside"));
                Files.delete(file);
                Files.delete(sub);
            }
        } catch (IOException unexpected) {
            throw new java.io.UncheckedIOException(unexpected);
        }
    }
}
