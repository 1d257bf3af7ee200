package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.e2e.Administrator.Part;
import dev.holdfast.e2e.LedgerGuest.Kind;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.setup.local.Blueprint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Draws everyday commands on a real cluster, also two at once. {@link Administrator} has the rules that must hold.
 * {@code -Dseed=1 -Dcommands=100} choose the run. A seed fixes the steps, and not how they race.
 */
@NullMarked
@Tag("release")
class RandomAdministratorIT {

    /** A proof leaves 512 MiB free. */
    @RegisterExtension
    static final TestPools POOLS = new TestPools(512L << 20);

    private static final long SEED = Long.getLong("seed", 1);
    private static final int COMMANDS = Integer.getInteger("commands", 100);

    @Test
    void onDirectories() throws IOException, InterruptedException {
        administer(Optional.empty());
    }

    @Test
    void onZfs() throws IOException, InterruptedException {
        administer(Optional.of(POOLS.pools().dataset()));
    }

    static TestCluster cluster(Optional<String> dataset) throws IOException {
        assumeTrue(SearchPath.here().has("qemu-system-x86_64"), "infra/ci/prepare installs QEMU");
        TestCluster cluster = TestCluster.withoutGuests(
                "admin", new Blueprint("admin", AdminHosts.NODES, "fast", Optional.empty(), dataset, false));
        cluster.keepFromOthers();
        return cluster;
    }

    private static void administer(Optional<String> dataset) throws IOException, InterruptedException {
        Random random = new Random(new Random(SEED).nextLong());
        try (TestCluster cluster = cluster(dataset)) {
            Administrator admin = new Administrator(cluster);
            while (admin.commands() < COMMANDS) {
                admin.take(drawStep(random));
            }
            admin.finish();
            System.out.printf(
                    "administrator: seed %d, %d commands, %d of them failed%n",
                    SEED, admin.commands(), admin.failedCommands());
            assertThat(admin.failedCommands()).as("commands that failed").isLessThan(admin.commands() / 3);
        }
    }

    /** A second act is mostly about the same guest. It begins at the same moment, or in the middle of the first. */
    private static List<Part> drawStep(Random random) {
        Part first = new Part(AdminAct.draw(random), drawGuest(random), Duration.ZERO, random.nextLong());
        if (first.act().company == AdminAct.Company.NONE || random.nextInt(3) == 0) {
            return List.of(first);
        }
        Kind guest = random.nextInt(4) > 0 ? first.guest() : drawGuest(random);
        Duration delay = Duration.ofMillis(random.nextBoolean() ? 0 : random.nextInt(1500));
        return List.of(first, new Part(first.act().drawCompany(random), guest, delay, random.nextLong()));
    }

    private static Kind drawGuest(Random random) {
        return Kind.values()[random.nextInt(Kind.values().length)];
    }
}
