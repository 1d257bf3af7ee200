package dev.holdfast.node.room;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.RoomUse;
import dev.holdfast.core.node.RoomUse.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsageTest {

    private static final int MIB = 1 << 20;

    @TempDir
    Path root;

    @Test
    void theThreeLargestKindsAreNamedAndAFileWithTwoNamesCountsOnce() throws Exception {
        NodeFolder node = new NodeFolder(root);
        write("volumes/shop/aside/7/data", 2);
        write("volumes/mail/aside/9/data", 2);
        write("volumes/.mirror/shop/log", 3);
        write("kafka/journal", 2);
        Path stored = write("volumes/shop/snapshots/1/data", 1);
        Path replica = Files.createDirectories(root.resolve("volumes/shop/replicas"));
        Files.createLink(replica.resolve("one"), stored);
        Files.createLink(replica.resolve("two"), stored);

        assertThat(Usage.onDisk(node.volumes(), node, 11 * MIB))
                .extracting(use -> use.kind() + " " + use.bytes() / MIB)
                .containsExactly("BRANCHES 4", "WRITE_LOGS 3", "JOURNAL 2");
        assertThat(Usage.onDisk(node.root(), node, 11 * MIB))
                .extracting(RoomUse::kind)
                .containsExactly(Kind.OTHER, Kind.JOURNAL);
    }

    @Test
    void inAPoolSnapshotsAndChildrenCountOnce() {
        List<String> lines = """
                tank/hf used 900
                tank/hf usedbysnapshots 0
                tank/hf/_mirror used 50
                tank/hf/shop used 850
                tank/hf/shop/aside-7 used 300
                tank/hf/shop/aside-7 usedbysnapshots 20
                tank/hf/shop/aside-7@hf-6-1 used 20
                tank/hf/shop/live used 550
                tank/hf/shop/live usedbysnapshots 400
                tank/hf/shop/live@hf-7-1 used 400
                tank/hf/shop/live@hf-7-1 usedbysnapshots -
                tank/hf/shop/live/child used 100
                """.replace(' ', '\t').lines().toList();

        assertThat(Usage.inPool("tank/hf", lines, 1_000))
                .containsExactly(
                        new RoomUse(Kind.SNAPSHOTS, 400),
                        new RoomUse(Kind.BRANCHES, 300),
                        new RoomUse(Kind.VOLUMES, 150));
    }

    private Path write(String name, int mebibytes) throws IOException {
        byte[] data = new byte[mebibytes * MIB];
        new Random(name.hashCode()).nextBytes(data);
        Files.createDirectories(root.resolve(name).getParent());
        return Files.write(root.resolve(name), data);
    }
}
