package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** As {@link OlderDiskIT} on ZFS: the image holds the devices of the node's pool too. */
@Tag("release")
class OlderPoolIT {

    @RegisterExtension
    private static final TestPools POOLS = new TestPools();

    @ParameterizedTest(name = "after a power cut of all: {0}")
    @ValueSource(booleans = {false, true})
    void theNewestCopyIsPromotedAndWhatThePoolHoldsIsABranch(boolean ofAll) throws Exception {
        try (TestCluster cluster = TestCluster.withDatabaseOnZfs("older-" + ofAll, Duration.ofSeconds(3), POOLS.pools().dataset())) {
            OlderDiskIT.comesBackOlder(cluster, ofAll ? cluster.machines().config().nodes() : List.of(), OlderPoolIT::image);
            cluster.proveSafety();
        }
    }

    private static OlderDiskIT.Restore image(String node) throws IOException {
        Path image = Files.createTempDirectory(POOLS.folder(), "image");
        List<Path> devices = IntStream.rangeClosed(1, 3).mapToObj(number -> POOLS.pools().device(node, number)).toList();
        export(node);
        for (Path device : devices) {
            TestPools.run("cp", device.toString(), image.toString());
        }
        importAgain(node);
        return folder -> {
            export(node);
            folder.call();
            for (Path device : devices) {
                TestPools.run("mv", image.resolve(device.getFileName()).toString(), device.toString());
            }
            importAgain(node);
        };
    }

    /** Just after its datasets were unmounted zfs-fuse may call a pool busy. */
    private static void export(String node) {
        assertThat(Waiting.until(() -> exported(node), Duration.ofSeconds(20))).as("the pool of %s is exported", node).isTrue();
    }

    private static boolean exported(String node) {
        try {
            TestPools.run("zpool", "export", POOLS.pools().pool(node));
            return true;
        } catch (IOException busy) {
            return false;
        }
    }

    private static void importAgain(String node) throws IOException {
        TestPools.run("zpool", "import", "-d", POOLS.folder().toString(), POOLS.pools().pool(node));
    }
}
