package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.setup.local.Blueprint;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Five voters bear the loss of two. */
@Tag("release")
class FiveVotersIT {

    @Test
    void theGuestAnswersAgainWhenItsNodeAndTheLeaderOfTheLogAreLostAtOnce() throws Exception {
        try (TestCluster cluster = TestCluster.ofItsOwn("five", Blueprint.of(5, "default"), _ -> { })) {
            Leaders leaders = new Leaders(cluster);
            leaders.awaitCopies(5);
            String leader = leaders.awaitTogether();
            assertThat(leaders.leastInSync()).as("min.insync.replicas of all topics").containsOnly("3");
            String owner = cluster.owner();
            Set<String> first = new LinkedHashSet<>(List.of(owner, leader, "a", "b"));

            cluster.kill(first.stream().limit(2).toArray(String[]::new));

            cluster.awaitAnsweringElsewhere(owner);
            cluster.proveSafety();
        }
    }
}
