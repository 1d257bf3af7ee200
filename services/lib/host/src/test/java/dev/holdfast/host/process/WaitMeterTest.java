package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitMeterTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @TempDir
    private Path proc;

    @ParameterizedTest
    @CsvSource({
        "it hangs, S, 0, 0, 0",
        "it is stopped, T, 0, 0, 0",
        "it spins, R, 1000, 0, 0",
        "it gets a part of a processor, R, 300, 700, 700",
        "it gets no processor at all, R, 0, 0, 1000",
        "it waits for a disk, D, 0, 0, 1000"
    })
    void onlyAWaitForTheHostCounts(String why, char state, long ranMs, long waitedMs, long countedMs)
            throws IOException {
        WaitMeter meter = new WaitMeter(proc);
        thread(10, 'S', 0, 0, "11 ");
        thread(11, state, 5000, 5000, "");
        meter.look(meter.family(10), SECOND);

        thread(11, state, 5000 + ranMs, 5000 + waitedMs, "");

        assertThat(meter.look(meter.family(10), SECOND)).as(why).hasMillis(countedMs);
    }

    @ParameterizedTest
    @CsvSource({
        "it waits for an answer, S, 5, 10, 10",
        "it spins, R, 1000, 0, 0",
        "it asked late, S, 5, 800, 800",
        "it still waits for a processor, R, 5, 0, 995",
        "it waits for a disk, D, 5, 0, 1000"
    })
    void oneLookShowsTheWaitsOfAShortCommand(String why, char state, long ranMs, long waitedMs, long countedMs)
            throws IOException {
        thread(10, 'S', 0, 0, "11 ");
        thread(11, state, ranMs, waitedMs, "");

        assertThat(new WaitMeter(proc).sinceStart(10, SECOND)).as(why).hasMillis(countedMs);
    }

    @Test
    void theKernelListsTheChildrenOfAProcess() throws IOException {
        Process child = new ProcessBuilder("sleep", "60").start();
        try {
            assertThat(new WaitMeter().family(ProcessHandle.current().pid())).contains(child.pid());
        } finally {
            child.destroyForcibly();
        }
    }

    private void thread(int pid, char state, long ranMs, long waitedMs, String children) throws IOException {
        Path folder = Files.createDirectories(proc.resolve(pid + "/task/" + pid));
        Files.writeString(folder.resolve("stat"), pid + " (a) D b) " + state + " 1");
        Files.writeString(folder.resolve("schedstat"), ranMs * 1_000_000 + " " + waitedMs * 1_000_000 + " 7\n");
        Files.writeString(folder.resolve("children"), children);
    }
}
