package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.Retest;
import dev.holdfast.lab.power.Bmcs;
import dev.holdfast.view.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Power fencing where every service has only its own rights, and records are signed. */
@Tag("release")
class SecuredFencingIT {

    private static final String RETEST = "first sunday 03:00";
    private static final Duration LONG = Duration.ofMinutes(4);

    @Test
    void aLevelIsTestedCutsASilentNodeAndIsTestedAgainInTheNextQuarter() throws Exception {
        assumeTrue(Bmcs.areInstalled(), "SecuredFencingIT " + Bmcs.INSTALL);
        ShiftedClock.needLibfaketime();
        try (TestCluster cluster = TestCluster.secured("secured-fencing", Duration.ofSeconds(3));
                Bmcs bmcs = Bmcs.start(cluster.processes(), Duration.ZERO)) {
            cluster.keepFromOthers();
            String victim = cluster.owner();
            Path file = Files.writeString(
                    bmcs.file("1s", node -> node), "retest: " + RETEST + "\n", StandardOpenOption.APPEND);
            cluster.holdfast(ExitCode.OK, "fence", "set", file.toString());
            cluster.holdfast(ExitCode.OK, "fence", "test", victim);
            cluster.awaitCalm();

            cluster.moveTo(victim);
            cluster.cutOff(victim);
            cluster.awaitAnsweringElsewhere(victim);
            cluster.healLinks();
            assertThat(cluster.events(NodeFenced.class).getLast().proof()).startsWith("power read off by");
            cluster.awaitCalm();

            Instant day = nextRetest();
            cluster.processes().stopNode(victim, LONG);
            ShiftedClock.start(cluster, victim, Duration.between(Instant.now(), day));
            cluster.awaitLive(victim);
            cluster.await(
                    "the level has passed another test",
                    LONG,
                    () -> cluster.state()
                            .map(state -> state.node(victim).fencing().levels().get("bmc"))
                            .map(LevelState::testedAt)
                            .filter(day::isBefore)
                            .isPresent());

            assertThat(bmcs.cutsOfRunningNodes()).isEqualTo(3);
            assertThat(cluster.holdfast(ExitCode.OK, "events", "--all")).contains("quarterly test of power fencing");
            cluster.awaitCalm();
            cluster.proveSafety();
        }
    }

    /** In a later quarter than today. */
    private static Instant nextRetest() {
        LocalDateTime now = LocalDateTime.now();
        LocalDateTime next = Retest.parse(RETEST).next(now);
        boolean isLater = !Retest.quarter(next).equals(Retest.quarter(now));
        return (isLater ? next : Retest.parse(RETEST).next(next))
                .atZone(ZoneId.systemDefault())
                .toInstant();
    }
}
