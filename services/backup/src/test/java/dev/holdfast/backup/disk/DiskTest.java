package dev.holdfast.backup.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real file systems in images with partition tables. */
class DiskTest {

    private static final int MIB = 1 << 20;
    private static final int SECTORS_IN_MIB = 2048;
    private static final List<String> FSTAB = List.of("etc", "fstab");

    @TempDir
    private Path folder;

    private Path image;
    private Path got;
    private final byte[] data = new byte[100_000];

    @BeforeEach
    void filesAndAnEmptyDisk() throws IOException {
        new Random(18).nextBytes(data);
        Path etc = Files.createDirectories(folder.resolve("files/etc"));
        Files.write(etc.resolve("fstab"), data);
        Files.writeString(etc.resolve("odd \"name\"\n<2>"), "odd");
        Files.createSymbolicLink(etc.resolve("link"), Path.of("fstab"));
        Files.createSymbolicLink(etc.resolveSibling("way"), Path.of("etc"));
        image = Files.createDirectory(folder.resolve("work?1")).resolve("image");
        got = folder.resolve("got");
        put(16L * MIB - 1, new byte[1]);
    }

    @Test
    void aFileComesOutOfExt4InAnMbrPartitionAndNoLinkIsFollowed() throws Exception {
        table(0, 0x83, 1, 8, 0, 0, 0);
        ext4(1);
        DiskReader reader = Disk.open(image, Disk.Format.RAW).reader(null);

        reader.copy(FSTAB, got);

        assertThat(got).hasBinaryContent(data);
        assertThat(reader.warnings()).isEmpty();
        assertThat(reader.list(List.of("etc")))
                .extracting(DiskEntry::path, DiskEntry::kind)
                .containsExactlyInAnyOrder(
                        tuple("etc/fstab", "file"), tuple("etc/link", "link"), tuple("etc/odd \"name\"\n<2>", "file"));
        reader.copy(List.of("etc", "odd \"name\"\n<2>"), got);
        assertThat(got).hasContent("odd");
        assertThatThrownBy(() -> reader.copy(List.of("etc", "link"), got)).hasMessageContaining("no link is followed");
        assertThatThrownBy(() -> reader.copy(List.of("way", "fstab"), got))
                .hasMessageContaining("/way is no folder (link)");
        assertThatThrownBy(() -> reader.copy(List.of("etc", "none"), got))
                .hasMessage("/etc/none is not in this file system");
    }

    @Test
    void aGptInQcow2IsReadAndAJournalInUseIsNamed() throws Exception {
        table(0, 0xee, 1, 15, 0, 0, 0);
        put(
                512,
                little(92)
                        .put("EFI PART".getBytes(StandardCharsets.US_ASCII))
                        .putLong(72, 2)
                        .putInt(80, 128)
                        .putInt(84, 128)
                        .array());
        put(
                1024,
                little(128)
                        .putLong(0, 1)
                        .putLong(32, SECTORS_IN_MIB)
                        .putLong(40, 2L * SECTORS_IN_MIB - 1)
                        .array());
        put(
                1024 + 256,
                little(128)
                        .putLong(0, 1)
                        .putLong(32, 2L * SECTORS_IN_MIB)
                        .putLong(40, 10L * SECTORS_IN_MIB - 1)
                        .array());
        put(MIB, "XFSB".getBytes(StandardCharsets.US_ASCII));
        ext4(2);
        run("debugfs", "-w", "-R", "feature needs_recovery", "image?offset=" + 2 * MIB);
        run("qemu-img", "convert", "-f", "raw", "-O", "qcow2", "image", "disk0.qcow2");
        Disk disk = Disk.open(image.resolveSibling("disk0.qcow2"), Disk.Format.QCOW2);

        disk.reader(3).copy(FSTAB, got);

        assertThat(got).hasBinaryContent(data);
        assertThat(disk.reader(3).warnings()).singleElement().asString().contains("journal is not replayed");
        assertThatThrownBy(() -> disk.reader(null))
                .hasMessageContaining("--partition N. The disk has: 1 (XFS, 1 MiB), 3 (ext2-4, 8 MiB)");
        assertThatThrownBy(() -> disk.reader(1)).hasMessageContaining("apt-get install guestfish");
    }

    @Test
    void anImageThatNamesABackingFileIsNotOpened() throws Exception {
        run("qemu-img", "create", "-q", "-f", "qcow2", "-b", "image", "-F", "raw", "top.qcow2");

        assertThatThrownBy(() -> Disk.open(image.resolveSibling("top.qcow2"), Disk.Format.QCOW2))
                .hasMessageContaining("backing file");
    }

    @Test
    void logicalPartitionsCountFromFiveAndThoseOutsideTheDiskAreLeftOut() throws Exception {
        table(0, 0x83, 99, 1, 0x05, 1, 14);
        table(1, 0x83, 1, 2, 0x05, 4, 3);
        table(5, 0x83, 1, 2, 0, 0, 0);

        assertThat(Disk.open(image, Disk.Format.RAW).partitions())
                .extracting(Partition::number, Partition::offset)
                .containsExactly(tuple(5, 2L * MIB), tuple(6, 6L * MIB));
    }

    @Test
    void aDamagedFileSystemIsAnErrorAlthoughDebugfsEndsWell() throws Exception {
        put(1080, new byte[] {0x53, (byte) 0xef});
        DiskReader reader = Disk.open(image, Disk.Format.RAW).reader(null);

        assertThatThrownBy(() -> reader.list(List.of())).hasMessageStartingWith("debugfs cannot read it");
    }

    @Test
    void aFileComesOutOfFat() throws Exception {
        table(0, 0x06, 1, 8, 0, 0, 0);
        run("mformat", "-i", "image@@1M", "-T", "16384", "-h", "8", "-s", "32", "::");
        run("mmd", "-i", "image@@1M", "::/etc");
        run("mcopy", "-i", "image@@1M", folder.resolve("files/etc/fstab").toString(), "::/etc/fstab");

        hasFstab(Disk.open(image, Disk.Format.RAW).reader(1));
    }

    @Test
    void aFileComesOutOfNtfs() throws Exception {
        table(0, 0x07, 1, 8, 0, 0, 0);
        Path partition = Files.write(image.resolveSibling("part"), new byte[8 * MIB]);
        run("mkntfs", "-q", "-F", "-Q", "part");
        run("ntfscp", "part", folder.resolve("files/etc/fstab").toString(), "a name");
        put(MIB, Files.readAllBytes(partition));
        DiskReader reader = Disk.open(image, Disk.Format.RAW).reader(null);

        reader.copy(List.of("a name"), got);

        assertThat(got).hasBinaryContent(data);
        assertThat(reader.list(List.of())).containsExactly(new DiskEntry("a name", "file", 100_000L, null));
    }

    private void hasFstab(DiskReader reader) throws Exception {
        reader.copy(FSTAB, got);

        assertThat(got).hasBinaryContent(data);
        assertThat(reader.list(List.of()))
                .extracting(DiskEntry::path, DiskEntry::kind)
                .containsExactly(tuple("etc", "folder"));
        assertThatThrownBy(() -> reader.copy(List.of("etc"), got)).hasMessageContaining("no regular file");
    }

    private void ext4(int atMib) throws Exception {
        run(
                "mke2fs",
                "-q",
                "-F",
                "-t",
                "ext4",
                "-O",
                "inline_data",
                "-d",
                folder.resolve("files").toString(),
                "-E",
                "offset=" + atMib * MIB,
                "image",
                "8M");
    }

    /** An MBR, or a link of its chain, with two entries: type, beginning and length in MiB. */
    private void table(int atMib, int... entries) throws IOException {
        ByteBuffer sector = little(512).putShort(510, (short) 0xaa55);
        for (int index = 0; index < 2; index++) {
            sector.put(450 + 16 * index, (byte) entries[3 * index])
                    .putInt(454 + 16 * index, entries[3 * index + 1] * SECTORS_IN_MIB)
                    .putInt(458 + 16 * index, entries[3 * index + 2] * SECTORS_IN_MIB);
        }
        put((long) atMib * MIB, sector.array());
    }

    private static ByteBuffer little(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void put(long offset, byte[] bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.seek(offset);
            file.write(bytes);
        }
    }

    private void run(String tool, String... arguments) throws Exception {
        Assumptions.assumeTrue(DiskTool.find(tool).isPresent(), tool + " is not installed");
        List<String> command =
                new ArrayList<>(List.of(DiskTool.find(tool).orElseThrow().toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(image.getParent().toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }
}
