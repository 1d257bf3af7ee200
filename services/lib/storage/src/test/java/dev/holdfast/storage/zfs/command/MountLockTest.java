package dev.holdfast.storage.zfs.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.storage.zfs.Pools;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class MountLockTest {

    @Test
    void aMountWaitsWhileAnotherProcessMountsAndOtherCommandsDoNot() throws Exception {
        try (Pools pools = Pools.orSkip()) {
            assumeTrue(Files.exists(MountLock.SOCKET), "only zfs-fuse needs the lock");
            String dataset = pools.pool("a") + "/waiting";
            Pools.zfs("create", "-o", "canmount=noauto", "-o", "mountpoint=" + pools.mounts("a"), dataset);
            Pools.zfs("snapshot", dataset + "@now");
            List<List<String>> mounting = List.of(
                    List.of("zfs", "mount", dataset),
                    List.of("zfs", "set", "mountpoint=" + pools.mounts("b"), dataset),
                    List.of("zfs", "rename", dataset, pools.pool("a") + "/renamed"),
                    List.of("zfs", "create", pools.pool("a") + "/created"),
                    List.of("zfs", "clone", dataset + "@now", pools.pool("a") + "/cloned"));
            Process other = new ProcessBuilder(
                            "flock", MountLock.SOCKET.getParent().toString(), "sh", "-c", "echo locked; cat")
                    .start();
            try (BufferedReader said = other.inputReader()) {
                assertThat(said.readLine()).isEqualTo("locked");

                for (List<String> command : mounting) {
                    assertThatThrownBy(() -> new ZfsCommand(Duration.ofMillis(500)).run(command))
                            .hasMessageContaining("was killed");
                }
                assertThat(Pools.zfs("get", "-H", "-o", "value", "mounted", dataset))
                        .containsExactly("no");
            } finally {
                other.getOutputStream().close();
            }

            Pools.zfs("mount", dataset);
            assertThat(Pools.zfs("get", "-H", "-o", "value", "mounted", dataset))
                    .containsExactly("yes");
        }
    }
}
