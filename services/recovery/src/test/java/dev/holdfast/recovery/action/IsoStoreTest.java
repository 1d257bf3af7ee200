package dev.holdfast.recovery.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.messaging.security.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IsoStoreTest {

    private static final byte[] CONTENT = {1, 2, 3};

    private Path folder;
    private IsoStore store;

    @BeforeEach
    void open(@TempDir Path data) {
        folder = data.resolve(IsoImage.FOLDER);
        store = new IsoStore(folder, "a");
    }

    @Test
    void aWholeImageIsListedAndMachinesCanReadIt() throws IOException {
        store.store("debian.iso", 3, new ByteArrayInputStream(CONTENT));

        Path file = folder.resolve("debian.iso");
        assertThat(store.images()).containsExactly(new IsoImage(file.toString(), 3));
        assertThat(file).hasBinaryContent(CONTENT);
        assertThat(Files.getPosixFilePermissions(file)).contains(PosixFilePermission.OTHERS_READ);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                .isEqualTo("rwx--x--x");
    }

    @Test
    void anUploadIsNotListedWhileItRunsAndLeavesNothingWhenItIsCut() {
        List<List<IsoImage>> listed = new ArrayList<>();
        InputStream cut = new SequenceInputStream(new ByteArrayInputStream(new byte[100_000]), new InputStream() {
            @Override
            public int read() throws IOException {
                listed.add(store.images());
                return -1;
            }
        });

        assertThatThrownBy(() -> store.store("debian.iso", 200_000, cut)).hasMessage("the upload was cut");

        assertThat(listed).isNotEmpty().allMatch(List::isEmpty);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void anImageIsNeverReplacedButAnotherNodeOfTheHostMayStoreTheSame() throws IOException {
        store.store("debian.iso", 3, new ByteArrayInputStream(CONTENT));
        IsoStore other = new IsoStore(folder, "b");

        other.store("debian.iso", 3, new ByteArrayInputStream(CONTENT));
        assertThatThrownBy(() -> other.store("debian.iso", 3, new ByteArrayInputStream(new byte[3])))
                .hasMessageContaining("already");
        assertThatThrownBy(() -> other.requireRoom("debian.iso", 3)).hasMessageContaining("already");

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("debian.iso", "debian.iso.sha256");
        assertThat(folder.resolve("debian.iso")).hasBinaryContent(CONTENT);
    }

    @Test
    void anImageThatDiffersFromItsRecordedChecksumIsNeverSentWhole() throws IOException {
        byte[] image = new byte[1 << 17];
        store.store("debian.iso", image.length, new ByteArrayInputStream(image));
        assertThat(folder.resolve("debian.iso.sha256")).hasContent(Sha256.hex(image) + "  debian.iso");
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        store.send("debian.iso", image.length, sent);
        assertThat(sent.toByteArray()).isEqualTo(image);

        image[7] = 1;
        Files.write(folder.resolve("debian.iso"), image);
        sent.reset();

        assertThatThrownBy(() -> store.send("debian.iso", image.length, sent)).hasMessageContaining("differs");
        assertThat(sent.size()).isLessThan(image.length);
        store.delete("debian.iso");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void anImageWithoutAChecksumIsStillSent() throws IOException {
        Files.write(Files.createDirectories(folder).resolve("own.iso"), CONTENT);
        ByteArrayOutputStream sent = new ByteArrayOutputStream();

        store.send("own.iso", 3, sent);

        assertThat(sent.toByteArray()).isEqualTo(CONTENT);
    }

    @Test
    void whatACrashLeftIsDeletedByItsOwnNodeAlone() throws IOException {
        Files.createDirectories(folder);
        Files.write(folder.resolve(".a.1.part"), CONTENT);
        Files.write(folder.resolve(".ab.1.part"), CONTENT);

        store.deleteDrafts();

        assertThat(folder.toFile().list()).containsExactly(".ab.1.part");
    }

    @Test
    void noNameLeavesTheFolder() throws IOException {
        Files.createDirectories(folder);
        Path outside = Files.write(folder.resolveSibling("other.iso"), CONTENT);

        assertThatThrownBy(() -> store.delete("../other.iso")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> store.require("../other.iso", 3)).isInstanceOf(IOException.class);
        assertThat(outside).exists();
    }

    @Test
    void theNumberOfImagesAndTheRoomOfTheDiskAreLimits() throws IOException {
        assertThatThrownBy(() -> store.requireRoom("large.iso", 1L << 60)).hasMessageContaining("must stay free");
        IsoStore.requireFree(5L << 30, 15L << 30, 100L << 30);
        assertThatThrownBy(() -> IsoStore.requireFree(6L << 30, 15L << 30, 100L << 30))
                .hasMessageContainingAll("15 GiB free", "needs 6", "10 GiB must stay free");

        Files.createDirectories(folder);
        for (int i = 0; i < IsoImage.MOST; i++) {
            Files.write(folder.resolve(i + ".iso"), CONTENT);
        }
        assertThatThrownBy(() -> store.requireRoom("more.iso", 3)).hasMessageContaining("which is the limit");
    }
}
