package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.node.Timing;
import dev.holdfast.setup.local.Blueprint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No guest runs twice, by its own evidence, in random mixes of cut ports, killed or frozen services, and pulled power.
 *
 * <p>The number of a mix is its seed, so {@code -Dfrom=17 -Dmixes=10} goes on where an earlier run has stopped. {@code -Dprofile}
 * chooses the timing.
 */
@Tag("long")
class RandomFaultsIT {
    private static final int FROM = Integer.getInteger("from", 1);
    private static final int MIXES = Integer.getInteger("mixes", 3);
    private static final Timing TIMING = Timing.named(System.getProperty("profile", "rapid"));

    @Test
    void noGuestRunsTwice() throws IOException {
        RestartPolicy always = RestartPolicy.builder()
                .set(RestartPolicy::maxRestarts, 100)
                .set(RestartPolicy::maxBackOff, Duration.ofSeconds(1))
                .build();
        try (TestCluster cluster =
                TestCluster.withDatabase("mixes", Duration.ofSeconds(3), always, Blueprint.of(3, TIMING.profile()))) {
            cluster.keepFromOthers();
            Outages outages = new Outages(cluster);
            RandomFaults random = new RandomFaults(cluster, outages, TIMING);
            for (int mix = FROM; mix < FROM + MIXES; mix++) {
                outages.awaitPromises();
                long epoch = cluster.epoch();
                List<String> faults = random.mix(new SplittableRandom(mix));
                random.repair();
                cluster.awaitCalm();
                assertThat(cluster.machines().doubleRuns())
                        .as("double runs in mix %d: %s", mix, faults)
                        .isEmpty();
                System.out.printf(
                        "mix %d: %s: %s%n", mix, faults, cluster.epoch() == epoch ? "ran on" : "started again");
            }
            cluster.proveSafety();
        }
    }
}
