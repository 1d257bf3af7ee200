package dev.holdfast.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.lab.demo.HangingDisk;
import dev.holdfast.setup.local.Blueprint;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One block device of a raidz1 pool takes requests and completes none. ZFS waits for it, whatever parity it has. */
@Tag("release")
class HungPoolIT {

    @RegisterExtension
    private static final TestPools POOLS = new TestPools();

    @Test
    void theGuestOfThatPoolAnswersElsewhere() throws Exception {
        assumeTrue(HangingDisk.isPossible(), "only root may mount a disk");
        Path folder = POOLS.folder().resolve("disk");
        try (HangingDisk disk = HangingDisk.below(folder)) {
            String image = folder.resolve("image").toString();
            TestPools.run("truncate", "-s", "512M", image);
            String device = TestPools.run("losetup", "--find", "--show", image).getFirst();
            try {
                TestPools.run("zpool", "replace", POOLS.pools().pool("a"), POOLS.pools().device("a", 1).toString(), device);
                hang(disk);
            } finally {
                // Takes effect when the pool lets go of it.
                TestPools.run("losetup", "--detach", device);
            }
        }
    }

    private static void hang(HangingDisk disk) throws Exception {
        Blueprint onPools = Blueprint.of(3, "fast").on(POOLS.pools().dataset());
        try (TestCluster cluster = TestCluster.ofItsOwn("hung-pool", onPools, LocalMachines::expectGuestsToHang)) {
            if (!cluster.owner().equals("a")) {
                cluster.moveTo("a");
            }
            new HungDisks(cluster, List.of(disk)).measure("a device in the pool of a");
        }
    }
}
