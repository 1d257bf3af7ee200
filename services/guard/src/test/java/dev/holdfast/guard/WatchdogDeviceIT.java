package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.host.process.SmallJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real supervisor and guard with Linux's driver of QEMU's i6300esb, set to 3 s. Each test boots a virtual machine, whose clock
 * counts instructions. No watchdog device of this machine is opened.
 */
@Tag("release")
class WatchdogDeviceIT {

    private static final Pattern FACT = Pattern.compile("^(\\w+)=(.*)\\n", Pattern.MULTILINE);
    private static final int HOST_WAS_RESET = 125;
    private static final long TIMEOUT_MS = 3000;
    /** The least margin: 250 ms + 2 %. */
    private static final long LATE_MS = 310;

    @TempDir
    private Path folder;

    private final Map<String, String> facts = new HashMap<>();
    private String console;
    private int exitCode;

    @BeforeAll
    static void needsQemu() {
        assumeTrue(Files.exists(Path.of("/usr/bin/qemu-system-x86_64")), "apt-get install qemu-system-x86");
    }

    @Test
    void nothingResetsTheMachineOnceItsGuestsAreProvenDead() throws Exception {
        play("survives");

        assertThat(exitCode).as(console).isZero();
        assertThat(facts)
                .containsEntry("device", "i6300ESB timer, 43 timeouts, inactive")
                .containsEntry("armed", "active, 3")
                .containsEntry("guestHasDevice", "false")
                .containsEntry("longerTimeout", "5")
                .containsEntry("shorterTimeout", "3")
                .containsEntry("disarmed", "inactive")
                .containsEntry("softdog", "Software Watchdog");
        for (String scene : List.of("lapse", "killedGuard", "stoppedGuard", "orderlyStop")) {
            assertThat(facts).containsEntry(scene + "GuestAlive", "false");
        }
        assertThat(Long.parseLong(facts.get("lapseMs"))).isBetween(TIMEOUT_MS - 1000, TIMEOUT_MS);
        assertThat(facts.get("busy")).startsWith("/dev/watchdog0 is held by java (process ");
        assertThat(facts.get("nowayout")).endsWith("Load the driver with nowayout=0");
    }

    @Test
    void frozenGuardAndSupervisorAreResetAtTheTimeout() throws Exception {
        play("frozen");

        assertResetInTime();
        assertThat(facts).containsEntry("guestAlive", "true");
    }

    @Test
    void unkillableGuestIsEndedByTheReset() throws Exception {
        play("unkillable");

        assertResetInTime();
        assertThat(facts).containsEntry("guestAlive", "true");
    }

    @Test
    void killedGuardWithoutASupervisorIsResetATimeoutAfterItsDeath() throws Exception {
        play("killed");

        assertResetInTime();
        assertThat(facts).containsEntry("guestAlive", "false");
    }

    @Test
    void testOfTheDeviceResetsTheMachineThoughTheGuardIsFed() throws Exception {
        play("tested");

        assertResetInTime();
        assertThat(facts).containsEntry("testWithGuest", "GUESTS_ALIVE").containsEntry("startInTest", "NOT_ARMED");
    }

    private void assertResetInTime() {
        assertThat(exitCode).as(console).isEqualTo(HOST_WAS_RESET);
        assertThat(console).contains("aliveMs=");
        assertThat(Long.parseLong(facts.get("aliveMs"))).isBetween(TIMEOUT_MS - LATE_MS, TIMEOUT_MS + LATE_MS);
    }

    private void play(String scene) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("../../infra/ci/emulated-host", "--watchdog", "--"));
        command.addAll(
                SmallJvm.command(Path.of("/opt/java"), Machine.classPath(), WatchdogScenes.class, List.of(scene)));
        Path output = folder.resolve("console");
        Process machine = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = machine.waitFor(20, TimeUnit.MINUTES);
            console = Files.readString(output, StandardCharsets.ISO_8859_1);
            assertThat(ended).as(console).isTrue();
            exitCode = machine.exitValue();
        } finally {
            machine.destroy();
        }
        FACT.matcher(console).results().forEach(fact -> facts.put(fact.group(1), fact.group(2)));
        System.out.println(scene + ": " + facts);
    }
}
