package dev.holdfast.qemu.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A saved memory is used once, by the same machine, with the disks that it left; otherwise the machine boots. */
class MemoryFolderTest {

    @TempDir
    private Path folder;

    private MemoryFolder source;
    private MemoryFolder target;

    @BeforeEach
    void open() {
        source = new MemoryFolder(folder.resolve("a"));
        target = new MemoryFolder(folder.resolve("b"));
    }

    @Test
    void theSameMachineGoesOnWithItOnceAndItsNameIsGoneBefore() throws Exception {
        move("shop", 3, "s1");

        try (InputStream memory = target.take("shop", "s1", "host", "machine").orElseThrow()) {
            assertThat(target.folder()).isEmptyDirectory();
            assertThat(memory).hasContent("memory");
        }
        assertThat(target.take("shop", "s1", "host", "machine")).isEmpty();
    }

    @Test
    void whateverDiffersLeavesNothingBehind() throws Exception {
        for (String[] other : new String[][] {
                {"shop", "s2", "host", "machine"}, {"shop", "s1", "other", "machine"}, {"shop", "s1", "host", "other"},
                {"shop", null, "host", "machine"}}) {
            move("shop", 3, "s1");

            assertThat(target.take(other[0], other[1], other[2], other[3])).isEmpty();
            assertThat(target.folder()).isEmptyDirectory();
        }
    }

    @Test
    void oneOfAnotherGuestStaysAndDoesNotFit() throws Exception {
        move("shop", 3, "s1");

        assertThat(target.take("mail", "s1", "host", "machine")).isEmpty();
        Files.move(target.folder().resolve("shop.arrived"), target.folder().resolve("mail.arrived"));
        assertThat(target.take("mail", "s1", "host", "machine")).isEmpty();
    }

    @Test
    void oneThatIsNotCompleteOrOfAnotherEpochIsNotSent() throws Exception {
        save("shop", 3);

        assertThat(source.leaving("shop", 3)).isEmpty();
        source.saved("shop");
        assertThat(source.leaving("shop", 4)).isEmpty();
        assertThat(source.leaving("shop", 3)).isPresent();
    }

    @Test
    void oneMachineLeavesAtATime() throws Exception {
        save("shop", 3);
        assertThatThrownBy(() -> save("mail", 3)).hasMessage("the memory of another machine is being transferred");

        source.forget("shop");
        save("mail", 3);

        assertThat(source.folder().resolve("mail.saving")).exists();
    }

    @Test
    void oneThatArrivesInPartIsNotKept() {
        InputStream cut = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("cut");
            }
        };

        assertThatThrownBy(() -> target.receive("shop", "s1", cut)).hasMessage("cut");
        assertThat(target.folder()).isEmptyDirectory();
    }

    @Test
    void garbageIsNeverRestored() throws Exception {
        target.receive("shop", "s1", new ByteArrayInputStream("no label".getBytes()));

        assertThatThrownBy(() -> target.take("shop", "s1", "host", "machine")).isInstanceOf(IOException.class);
        assertThat(target.folder()).isEmptyDirectory();
    }

    @Test
    void aNewLifeOfTheServicesForgetsAll() throws Exception {
        move("shop", 3, "s1");
        target.forgetAll();
        new MemoryFolder(folder.resolve("none")).forgetAll();

        assertThat(target.take("shop", "s1", "host", "machine")).isEmpty();
    }

    private void move(String guest, long epoch, String snapshot) throws IOException {
        save(guest, epoch);
        source.saved(guest);
        Optional<MemoryFolder.Leaving> leaving = source.leaving(guest, epoch);
        try (InputStream sent = Files.newInputStream(leaving.orElseThrow().file())) {
            target.receive(guest, snapshot, sent);
        }
    }

    private void save(String guest, long epoch) throws IOException {
        try (OutputStream memory = source.save(new MemoryFolder.Label(guest, epoch, "host", "machine"), 6)) {
            memory.write("memory".getBytes());
        }
    }
}
