package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.cli.Main;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.Retest;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.lab.power.Bmcs;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Power fencing where every service has only its own rights, and records are signed. */
@Tag("release")
class SecuredFencingIT {

    private static final Path FAKETIME = Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1");
    private static final String RETEST = "first sunday 03:00";
    private static final Duration LONG = Duration.ofMinutes(4);

    @Test
    void aLevelIsTestedCutsASilentNodeAndIsTestedAgainInTheNextQuarter() throws Exception {
        assumeTrue(Bmcs.areInstalled(), "SecuredFencingIT " + Bmcs.INSTALL);
        assumeTrue(Files.exists(FAKETIME), "SecuredFencingIT needs libfaketime: apt install libfaketime");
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
            startAt(day, cluster, victim);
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

    /** Only its wall clock is ahead, and only until its BMC has started it again. */
    private static void startAt(Instant day, TestCluster cluster, String node)
            throws IOException, InterruptedException {
        JavaProgram program = JavaProgram.ofThisProcess();
        Path data = cluster.machines().data();
        Command.run(
                ExitCode.OK,
                data,
                List.of(
                        "env",
                        "LD_PRELOAD=" + FAKETIME,
                        "FAKETIME=+" + Duration.between(Instant.now(), day).toSeconds(),
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        "FAKETIME_FORCE_MONOTONIC_FIX=0",
                        program.java().toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        program.classPath(),
                        Main.class.getName(),
                        "node",
                        "start",
                        node,
                        "--data",
                        data.toString()));
    }
}
