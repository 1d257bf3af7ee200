package dev.holdfast.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A small file system; needs the right to mount. */
public record SmallDisk(Path folder) implements AutoCloseable {

    public static SmallDisk mount(Path folder, String size) throws IOException {
        assumeTrue(
                succeeds("mount", "-t", "tmpfs", "-o", "size=" + size, "holdfast-test", folder.toString()),
                "a small file system cannot be mounted here");
        return new SmallDisk(folder);
    }

    /** One with reflinks, in that new file. */
    public static SmallDisk mountXfs(Path folder, Path image) throws IOException {
        assumeTrue(
                succeeds(
                        "sh",
                        "-c",
                        "truncate -s 4G \"$0\" && mkfs.xfs -q \"$0\" && mount -o loop \"$0\" \"$1\"",
                        image.toString(),
                        folder.toString()),
                "XFS cannot be mounted here; infra/ci/prepare installs xfsprogs");
        return new SmallDisk(folder);
    }

    /** Changes its size, so that this much is free. */
    public void leaveFree(long bytes) throws IOException {
        long used = Files.getFileStore(folder).getTotalSpace()
                - Files.getFileStore(folder).getUsableSpace();
        assertThat(succeeds("mount", "-o", "remount,size=" + (used + bytes), folder.toString()))
                .isTrue();
    }

    private static boolean succeeds(String... command) throws IOException {
        return new ProcessBuilder(command).start().onExit().join().exitValue() == 0;
    }

    @Override
    public void close() throws IOException {
        succeeds("umount", folder.toString());
    }
}
