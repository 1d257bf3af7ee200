package dev.holdfast.audit.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.Recorded;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.audit.why.Explanation;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.simulator.journal.LongJournal;
import dev.holdfast.simulator.journal.SimulatedJournal;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No question reads more than two checkpoints' worth of entries, however long the journal is. */
class HistoryCostTest {

    private static final long INTERVAL = CheckpointPlan.HOURLY.entries();

    @TempDir
    private Path folder;

    @Test
    @Tag("long")
    void inAJournalOfThreeCheckpoints() throws IOException {
        inALongJournal(65_000);
    }

    @Test
    @Tag("bench")
    void inAJournalOfTwoMillionEntries() throws IOException {
        inALongJournal(2_000_000);
    }

    @Test
    @Tag("long")
    void forAnOutageThatSpansACheckpointAndAGuestWithManyAttempts() {
        List<byte[]> values = new ArrayList<>();
        ScriptedRun run = new ScriptedRun(
                Setting.of(List.of("a", "b", "c"), Timing.DEFAULT),
                new SimulatedJournal(Recorded.CODECS, CheckpointPlan.HOURLY, values::add));
        IntConsumer runTo = entries -> {
            while (values.size() < entries) {
                run.runUntil(run.now().plusSeconds(1));
            }
        };
        run.powerOnAll();
        run.at(Duration.ofSeconds(5), new Action.Declare(Guests.named("db")));
        runTo.accept(39_960);
        String lost = run.runner("db").orElseThrow();
        run.act(new Action.PowerOff(lost));
        runTo.accept(42_000);
        run.act(new Action.FailStarts("db", null, 100));
        run.act(new Action.Crash("db"));
        runTo.accept(56_000);
        CountedLog log = new CountedLog(values::get, 0, values.size());
        History history = log.indexedBy(CountedLog.decisions(values));

        Receipt receipt = history.receipt("db").orElseThrow();
        assertThat(receipt.decisions().getFirst().entry()).isLessThan(2 * INTERVAL);
        assertThat(receipt.recovered().entry()).isGreaterThan(2 * INTERVAL);
        String first = String.valueOf(receipt.decisions().getFirst().decision().sequence());
        assertBounded(
                log, "receipt by guest", () -> assertThat(history.receipt("db")).contains(receipt));
        assertBounded(
                log,
                "receipt by number",
                () -> assertThat(history.receipt(first)).contains(receipt));
        assertBounded(
                log,
                "why fenced",
                () -> assertThat(why(history, lost).decision().needed()).isPositive());
        assertBounded(
                log,
                "why many attempts",
                () -> assertThat(why(history, "db").chain()).hasSizeGreaterThan(10));
    }

    private void inALongJournal(int entries) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(folder.resolve("values").toFile(), "rw")) {
            List<Long> starts = new ArrayList<>(List.of(0L));
            List<Decision> decisions = new ArrayList<>();
            int size = (int) LongJournal.write(entries, Recorded.CODECS, value -> {
                append(file, value);
                starts.add(starts.getLast() + value.length);
                decisions.addAll(CountedLog.decisions(List.of(value)));
            });
            CountedLog log = new CountedLog(index -> read(file, starts.get(index), starts.get(index + 1)), 0, size);
            askEverything(log, decisions);
        }
    }

    private static void askEverything(CountedLog log, List<Decision> decisions) {
        History history = log.indexedBy(decisions);
        for (String name : List.of("a", "b", "c", "db")) {
            assertBounded(
                    log,
                    "why " + name,
                    () -> assertThat(why(history, name).decision()).isNotNull());
        }
        List<Decision> fences = decisions.stream()
                .filter(each -> each.event() instanceof NodeEvent.NodeFenced)
                .toList();
        for (Decision fence : List.of(fences.getFirst(), fences.get(fences.size() / 2))) {
            assertBounded(
                    log,
                    "why " + fence.sequence(),
                    () -> assertThat(history.why(Instant.MAX, why -> why.decision(fence.sequence()))
                                    .orElseThrow()
                                    .decision()
                                    .needed())
                            .isPositive());
        }
        Instant then = SimulatedJournal.BEGINNING.plus(Duration.ofHours(2));
        assertBounded(
                log, "why --at", () -> history.why(then, why -> why.named("db")).orElseThrow());
        assertBounded(log, "receipt", () -> assertThat(history.receipts()).hasSize(2));
        assertBounded(log, "receipt db", () -> assertThat(history.receipt("db")).isPresent());
        assertBounded(
                log,
                "receipt nobody",
                () -> assertThat(history.receipt("nobody")).isEmpty());
        String last = String.valueOf(decisions.getLast().sequence());
        assertBounded(
                log, "receipt " + last, () -> assertThat(history.receipt(last)).isEmpty());
        assertBounded(log, "timeline", () -> {
            History.Recent recent = history.recent(Instant.MAX);
            assertThat(recent.leavesOut()).isTrue();
            assertThat(Lanes.of(recent.past(), Instant.EPOCH, Instant.MAX, name -> true)
                            .lanes())
                    .hasSize(4);
        });
        assertBounded(
                log,
                "timeline --from --to",
                () -> assertThat(Lanes.of(history.since(then), then, then.plusSeconds(600), name -> true)
                                .from())
                        .isEqualTo(then));
    }

    private static Explanation why(History history, String name) {
        return history.why(Instant.MAX, why -> why.named(name)).orElseThrow();
    }

    private static void assertBounded(CountedLog log, String question, Runnable asked) {
        assertThat(log.entriesReadBy(asked)).as(question).isLessThanOrEqualTo(2 * INTERVAL);
    }

    private static void append(RandomAccessFile file, byte[] value) {
        try {
            file.write(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] read(RandomAccessFile file, long from, long to) {
        try {
            byte[] value = new byte[(int) (to - from)];
            file.seek(from);
            file.readFully(value);
            return value;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
