package dev.holdfast.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.cli.Main;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs a node with a wall clock of its own. Its monotonic clocks and the times of its files stay true. */
final class ShiftedClock {

    private static final Path FAKETIME = Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1");

    private ShiftedClock() {}

    static void needLibfaketime() {
        assumeTrue(Files.exists(FAKETIME), "infra/ci/prepare installs libfaketime");
    }

    /** The shift lasts until the node is started in another way. */
    static void start(TestCluster cluster, String node, Duration shift) throws IOException, InterruptedException {
        JavaProgram program = JavaProgram.ofThisProcess();
        Path data = cluster.machines().data();
        Command.run(
                ExitCode.OK,
                data,
                List.of(
                        "env",
                        "LD_PRELOAD=" + FAKETIME,
                        "FAKETIME=%+d".formatted(shift.toSeconds()),
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        "FAKETIME_FORCE_MONOTONIC_FIX=0",
                        "NO_FAKE_STAT=1",
                        program.java().toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        program.classPath(),
                        Main.class.getName(),
                        "node",
                        "start",
                        node,
                        // Waiting reads the log as the administrator, whose certificate may not be valid by that clock.
                        "--no-wait",
                        "--data",
                        data.toString()));
    }
}
