package dev.holdfast.storage.zfs.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.storage.zfs.Pools;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class PendingClosesTest {

    private static final String GUEST = "for _ in {1..900}; do exec {file}>>data; done; echo open; read -r";
    /** Few, as the tests that run beside this one wait for the same daemon. */
    private static final int UNWRITTEN_MEBIBYTES = 32;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"zfs unmount", "zfs destroy", "umount", "zpool destroy"})
    void otherPoolsStillAnswerAfterTheVolumeOfAKilledGuestIsUnmounted(String command) throws Exception {
        try (Pools pools = Pools.orSkip()) {
            assumeTrue(Files.exists(MountLock.SOCKET), "only zfs-fuse can miss a close");
            String volume = pools.pool("a") + "/volume";
            String other = pools.pool("b") + "/other";
            Path files = pools.mounts("a").resolve("the files");
            Pools.zfs("create", "-o", "mountpoint=" + files, volume);
            Pools.zfs("create", "-o", "mountpoint=" + pools.mounts("b"), other);
            Process guest = new ProcessBuilder("bash", "-c", GUEST)
                    .directory(files.toFile())
                    .start();
            try (BufferedReader said = guest.inputReader()) {
                assertThat(said.readLine()).isEqualTo("open");
                stallTheDaemonByUnmounting(other);
            } finally {
                guest.destroyForcibly().waitFor();
            }

            switch (command) {
                case "zfs unmount" -> Pools.zfs("unmount", volume);
                case "zfs destroy" -> Pools.onceFree(List.of("zfs", "destroy", volume));
                case "umount" -> Pools.COMMANDS.run(List.of("umount", "-R", files.toString()));
                default -> pools.drop("a");
            }

            Pools.onceFree(List.of("zfs", "mount", other));
            assertThat(Pools.COMMANDS.run(List.of("ls", "-a", pools.mounts("b").toString())))
                    .contains(".");
        }
    }

    /** After an unmount the daemon serves no file until the host has written all its caches. */
    private void stallTheDaemonByUnmounting(String dataset) throws IOException {
        try (OutputStream unwritten = Files.newOutputStream(folder.resolve("unwritten"))) {
            byte[] mebibyte = new byte[1 << 20];
            for (int count = 0; count < UNWRITTEN_MEBIBYTES; count++) {
                unwritten.write(mebibyte);
            }
        }
        Pools.zfs("unmount", dataset);
    }
}
