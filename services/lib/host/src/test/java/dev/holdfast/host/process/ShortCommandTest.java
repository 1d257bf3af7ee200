package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real commands, which do what they want. */
class ShortCommandTest {

    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    void whatEndsWellSaysNothing() {
        assertThat(run(LONG, "sh", "-c", "test \"$HOLDFAST_GUEST\" = db")).isEmpty();
    }

    @Test
    void whatFailsSaysItsLastLine() {
        assertThat(run(LONG, "sh", "-c", "echo one; echo no such database >&2; exit 3"))
                .contains("freeze ended with status 3: no such database");
    }

    @Test
    void noShellLooksAtItsArguments() {
        assertThat(run(LONG, "sh", "-c", "echo \"$0\"; exit 1", "a; exit 0")).contains("freeze ended with status 1: a; exit 0");
    }

    @Test
    void whatIsNotThereIsSaid() {
        assertThat(run(LONG, "/no/such/program")).hasValueSatisfying(why ->
                assertThat(why).startsWith("freeze ").contains("/no/such/program"));
    }

    @Test
    void whatTakesTooLongIsKilled() {
        assertThat(run(Duration.ofMillis(100), "sleep", "1000")).contains("freeze took longer than 100 ms and was killed");
    }

    @Test
    void aLotOfOutputHoldsNobodyUp() {
        assertThat(run(LONG, "sh", "-c", "head -c 3000000 /dev/zero; echo; echo done; exit 9"))
                .contains("freeze ended with status 9: done");
    }

    @Test
    void whatItLeavesBehindEndsWithIt() throws Exception {
        Path pid = folder.resolve("pid");

        assertThat(run(LONG, "sh", "-c", "sleep 1000 >/dev/null 2>&1 & echo $! > \"$0\"", pid.toString())).isEmpty();

        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).ifPresent(left -> left.onExit().join());
    }

    @Test
    void aCommandThatNeverStopsWritingIsKilledToo() {
        assertThat(run(Duration.ofMillis(100), "yes")).contains("freeze took longer than 100 ms and was killed");
    }

    /** Java gives virtual threads at most 256 carriers, and a blocked read of a pipe holds one. */
    @Test
    void processesThatKeepTheOutputOpenHoldNoThreads() throws Exception {
        Path pids = folder.resolve("pids");
        String leavesItsSession = "setsid -w sh -c 'sleep 600 & echo $! >> \"$0\"' \"$0\"; echo denied; exit 77";
        try {
            for (int round = 0; round < 300; round++) {
                assertThat(run(LONG, "sh", "-c", leavesItsSession, pids.toString())).contains("freeze ended with status 77: denied");
            }

            assertThat(Thread.startVirtualThread(() -> {}).join(LONG)).isTrue();
        } finally {
            for (String pid : Files.readAllLines(pids)) {
                ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    @Test
    void itRunsAsTheAccountThatIsGiven() {
        assumeThat(NativeCalls.effectiveUser()).isZero();
        Account account = new Account(3_999_999_123L, 3_999_999_124L, List.of(7L));

        assertThat(ShortCommand.run("probe", account, List.of("sh", "-c", "echo $(id -u) $(id -g) $(id -G); exit 1"), Map.of(), LONG))
                .contains("probe ended with status 1: 3999999123 3999999124 3999999124 7");
    }

    private static Optional<String> run(Duration timeout, String... command) {
        return ShortCommand.run("freeze", null, List.of(command), Map.of("HOLDFAST_GUEST", "db"), timeout);
    }
}
