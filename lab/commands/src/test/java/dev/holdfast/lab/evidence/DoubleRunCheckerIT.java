package dev.holdfast.lab.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.demo.WitnessedGuest;
import dev.holdfast.lab.load.GuestProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class DoubleRunCheckerIT {

    @TempDir
    Path folder;

    private final List<Process> started = new ArrayList<>();

    @BeforeEach
    void makeEvidence() throws Exception {
        Files.createDirectories(evidence());
    }

    @AfterEach
    void endAll() throws InterruptedException {
        for (Process process : started) {
            // The script has a child that writes into the folder.
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void aSecondGuestStartedOnPurposeIsReportedByLockAndByTime() throws Exception {
        wrapped("a", 1);
        awaitAlive(1);
        wrapped("b", 2);
        GuestProcess.await("the second to live beside the first",
                () -> DoubleRunChecker.check(evidence()).findings().size() == 2);

        assertThat(DoubleRunChecker.check(evidence()).findings())
                .anyMatch(finding -> finding.matches("g: node b epoch 2 pid \\d+ began .* held the lock"))
                .anyMatch(finding -> finding.matches("g: node a epoch 1 .* and node b epoch 2 .* ran together .*"));
    }

    @Test
    void aSecondGuestBesideAStoppedFirstIsReportedThoughTheFirstSaysNothing() throws Exception {
        Process first = scripted("a", 1);
        awaitAlive(1);
        GuestProcess.signal(first, "STOP");
        wrapped("b", 2);
        GuestProcess.await("the second to begin", () -> log().contains("DOUBLE"));
        GuestProcess.signal(first, "CONT");
    }

    @Test
    void oneGuestAfterAnotherIsNoDoubleRunWhicheverWayTheyAreWrapped() throws Exception {
        Process first = wrapped("a", 1);
        awaitAlive(1);
        awaitCommand(first);
        first.destroyForcibly().waitFor();
        // The script rounds its times down to hundredths of a second: it must not begin in the one in which the first ended.
        Thread.sleep(10);
        Process second = scripted("b", 2);
        awaitAlive(2);
        second.destroyForcibly().waitFor();
        wrapped("a", 3);
        awaitAlive(3);

        assertThat(DoubleRunChecker.check(evidence())).isEqualTo(new DoubleRunReport(3, List.of(), 0));
    }

    @Test
    void aKilledWrapperTakesItsCommandAlong() throws Exception {
        Process wrapper = wrapped("a", 1);
        ProcessHandle command = awaitCommand(wrapper);
        wrapper.destroyForcibly().waitFor();

        GuestProcess.await("the command's end", () -> !command.isAlive());
    }

    private Process wrapped(String node, long epoch) throws Exception {
        Process process = GuestProcess.java(folder.resolve("out"), WitnessedGuest.class.getName(),
                "--evidence=" + evidence(), "--guest=g", "--node=" + node, "--epoch=" + epoch, "--", "sleep", "1000");
        started.add(process);
        return process;
    }

    private Process scripted(String node, long epoch) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                GuestProcess.examples().resolve("witnessed-guest.sh").toString(), evidence().toString(),
                "sleep", "1000");
        builder.environment().putAll(
                Map.of("HOLDFAST_GUEST", "g", "HOLDFAST_NODE", node, "HOLDFAST_EPOCH", Long.toString(epoch)));
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("out").toFile())).start();
        started.add(process);
        return process;
    }

    /** A child is bound to the wrapper's life only just before it becomes the command. */
    private static ProcessHandle awaitCommand(Process wrapper) throws Exception {
        GuestProcess.await("the command",
                () -> wrapper.children().anyMatch(child -> child.info().command().orElse("").endsWith("/sleep")));
        return wrapper.children().findFirst().orElseThrow();
    }

    private void awaitAlive(long epoch) throws Exception {
        GuestProcess.await("three lines of evidence of epoch " + epoch,
                () -> log().lines().filter(line -> line.endsWith(" epoch=" + epoch)).count() >= 3);
    }

    private String log() throws Exception {
        Path log = evidence().resolve("g.log");
        return Files.exists(log) ? Files.readString(log) : "";
    }

    private Path evidence() {
        return folder.resolve("evidence");
    }
}
