package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.Discharged;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.state.Supervision;
import dev.holdfast.host.lookup.NodeMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When a node reports what it lacks. */
class ReadinessWatchTest {

    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;

    @TempDir
    private Path folder;

    private final List<ReadinessReport> filed = new ArrayList<>();
    private List<GuestState> guests = List.of();
    private List<NodeState> nodes = List.of(joined());
    private Duration now = Duration.ZERO;
    private boolean isInForce = true;
    private long available = 4 * GIB;
    private int guardAsked;
    private ReadinessWatch watch;

    @BeforeEach
    void begin() {
        MemoryForMachines memory = new MemoryForMachines(
                () -> new NodeMemory(8 * GIB, available),
                () -> {
                    guardAsked++;
                    return Map.of(5L, 4711L);
                },
                pid -> pid == 4711 ? GIB : 0);
        watch = new ReadinessWatch(
                CheckedNode.in(folder, null, () -> nodes),
                () -> guests,
                memory,
                report -> isInForce && filed.add(report),
                () -> now);
    }

    @AfterEach
    void close() {
        watch.close();
    }

    @Test
    void aNodeWithoutGuestsReportsOnceItHasJoinedAndThenEveryTenMinutes() throws InterruptedException {
        nodes = List.of();
        after(0);
        assertThat(filed).isEmpty();

        nodes = List.of(joined());
        for (int minute = 0; minute < 21; minute++) {
            available -= 100 * MIB;
            after(60);
        }
        assertThat(filed).extracting(report -> report.at().toMinutes()).containsExactly(1L, 11L, 21L);
        assertThat(filed.getLast().memoryBytes()).isEqualTo(filed.getFirst().memoryBytes());
    }

    @Test
    void itReportsAsSoonAsTheSchemaIsInForce() throws InterruptedException {
        isInForce = false;
        after(0);
        isInForce = true;
        after(5);

        assertThat(filed).hasSize(1);
    }

    @Test
    void aNewGuestIsCheckedAtOnceAndItsFilesEveryMinute() throws InterruptedException, IOException {
        Path script = Files.createFile(folder.resolve("run.sh"));
        after(0);
        guests = List.of(guest("command: [sh, " + script + "]", List.of(), null));
        after(1);
        assertThat(filed).hasSize(2);

        Files.delete(script);
        after(59);
        assertThat(filed).hasSize(2);
        after(1);
        assertThat(filed.getLast().lacks()).isEqualTo(Map.of("db", "has no file " + script));
    }

    @Test
    void aRefusedStartIsFollowedByOneReport() throws InterruptedException {
        guests = List.of(guest("command: [sh]", List.of(), null));
        after(0);
        guests = List.of(guest(
                "command: [sh]",
                List.of(),
                new Supervision(null, null, Map.of(), List.of("b"), List.of(), 0, null, null)));
        after(1);
        after(1);

        assertThat(filed).hasSize(2);
    }

    @Test
    void memoryCountsWhatMachinesHoldAndIsNewsOnlyWhenItLeavesItsStep() throws InterruptedException {
        guests = List.of(guest(
                "machine: {memory: 1GiB, disks: [{file: a.raw}]}", List.of(new Runner("b", CheckedNode.NOW, 5)), null));
        for (long change : new long[] {10, -20, 20, -20, 20, 300}) {
            available += change * MIB;
            after(60);
        }

        assertThat(filed)
                .extracting(ReadinessReport::memoryBytes)
                .containsExactly(5 * GIB, 5 * GIB - 128 * MIB, 5 * GIB + 256 * MIB);
        assertThat(guardAsked).isOne();
    }

    @Test
    @Timeout(60)
    void aCommandThatAsksForAReportDoesNotWaitForATurnThatHangs() {
        synchronized (watch) {
            watch.reportNow();

            assertThat(filed).isEmpty();
        }
    }

    private void after(int seconds) throws InterruptedException {
        now = now.plusSeconds(seconds);
        watch.turn();
    }

    private static GuestState guest(String fields, List<Runner> runners, Supervision supervision) {
        GuestSpec spec = CheckedNode.spec("db", fields);
        List<Discharged> ended = List.of(new Discharged(new Runner("b", CheckedNode.NOW, 4), Duration.ZERO));
        return new GuestState(
                "db",
                spec,
                spec.requestedState(),
                false,
                new GuestPhase.Idle(),
                runners,
                ended,
                null,
                Map.of(),
                Set.of(),
                null,
                Map.of(),
                null,
                null,
                0,
                Attempts.NONE,
                null,
                null,
                false,
                Replication.NONE,
                null,
                supervision);
    }

    private static NodeState joined() {
        return new NodeState(
                "b",
                CheckedNode.NOW,
                "boot",
                Liveness.LIVE,
                false,
                false,
                null,
                null,
                1,
                1,
                1,
                Duration.ZERO,
                Duration.ZERO,
                "process",
                1,
                Map.of(),
                null,
                Map.of(),
                null,
                null);
    }
}
