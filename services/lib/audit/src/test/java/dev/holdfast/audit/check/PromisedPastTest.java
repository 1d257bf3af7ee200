package dev.holdfast.audit.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.Recorded;
import dev.holdfast.audit.fold.JournalReader;
import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.audit.whatif.Difference;
import dev.holdfast.audit.whatif.Supposition;
import dev.holdfast.audit.whatif.WhatIf;
import dev.holdfast.audit.why.Explanation;
import dev.holdfast.audit.why.Why;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.simulator.journal.SimulatedJournal;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What the journal tells of a node that sent no heartbeats while its guard was heard. Its guest db runs on a. */
class PromisedPastTest {

    /** Node a loses Kafka, and never gets it back. */
    private static final List<byte[]> FENCED_LATE = journal(run -> {
        run.act(new Action.CutKafka("a"));
        run.runUntil(Duration.ofSeconds(120));
    });

    /** It gets Kafka back after 15 s, which is longer than its lease. */
    private static final List<byte[]> BACK_IN_TIME = journal(run -> {
        run.act(new Action.CutKafka("a"));
        run.runUntil(Duration.ofSeconds(55));
        run.act(new Action.Heal("a"));
        run.runUntil(Duration.ofSeconds(70));
    });

    private static final List<byte[]> PULLED = journal(run -> {
        run.act(new Action.PowerOff("a"));
        run.runUntil(Duration.ofSeconds(90));
    });

    private static List<byte[]> journal(Consumer<ScriptedRun> after40Seconds) {
        List<byte[]> values = new ArrayList<>();
        ScriptedRun run = new ScriptedRun(
                Setting.of(List.of("a", "b", "c"), Timing.DEFAULT),
                new SimulatedJournal(Recorded.CODECS, new CheckpointPlan(500, Duration.ofHours(1)), values::add));
        run.powerOnAll();
        NodeRules onA = NodeRules.ANY.with(NodeRules::preferred, List.of("a"));
        run.at(Duration.ofSeconds(10), new Action.Declare(Guests.named("db").with(GuestSpec::nodes, onA)));
        run.runUntil(Duration.ofSeconds(40));
        after40Seconds.accept(run);
        return values;
    }

    private static Past past(List<byte[]> journal) {
        return new Past(Recorded.CODECS, journal.iterator());
    }

    @Test
    void receiptAndWhyExplainAFenceThatCameLate() {
        Receipt receipt = Receipts.of(past(FENCED_LATE)).getFirst();
        Explanation why = new Why(past(FENCED_LATE), Instant.MAX).named("db").orElseThrow();

        assertThat(receipt.proof().onPromises()).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(45));
        assertThat(why.chain())
                .extracting(told -> told.decision().event().getClass().getSimpleName())
                .containsSubsequence("NodeSuspected", "PromisesEnded", "NodeFenced", "GuestRecovered");
        assertThat(Receipts.of(past(PULLED)).getFirst().proof().onPromises()).isNull();
    }

    @Test
    void aNodeThatIsBackInTimeLeavesNoOutage() {
        Lanes lanes = Lanes.of(past(BACK_IN_TIME), Instant.EPOCH, Instant.MAX, "db"::equals);

        assertThat(Receipts.of(past(BACK_IN_TIME))).isEmpty();
        assertThat(lanes.lanes().getFirst().spans())
                .filteredOn(span -> Duration.between(span.from(), span.to()).toSeconds() > 1)
                .filteredOn(span -> span.to().isAfter(SimulatedJournal.BEGINNING.plusSeconds(40)))
                .allMatch(span -> span.kind() == Lanes.Kind.WELL)
                .anyMatch(span -> span.says().equals("a, on promises"));
    }

    @Test
    void theAuditAcceptsAFenceAfterTheReleasesAndNoneBefore() {
        assertThat(Recorded.audit(FENCED_LATE, Bounds.UNKNOWN).isOk()).isTrue();

        Decision fence = new Why(past(FENCED_LATE), Instant.MAX)
                .nodeNamed("a")
                .orElseThrow()
                .decision()
                .decision();
        JournalReader reader = new JournalReader(Recorded.CODECS);
        FenceReleases releases = new FenceReleases(Recorded.CODECS);
        for (byte[] value : FENCED_LATE) {
            if (reader.read(value) instanceof JournalReader.Line.Read read
                    && read.entry() instanceof JournalInput input
                    && input.recordedAt().isBefore(SimulatedJournal.BEGINNING.plusSeconds(65))) {
                releases.take(input);
            }
        }
        assertThat(releases.take(fence)).contains("fences a, which the newest heartbeat of b and c does not release");
    }

    @Test
    void anotherTimingMovesAFenceByAsMuchAsItMovesT() {
        for (List<byte[]> journal : List.of(FENCED_LATE, PULLED)) {
            for (Timing timing : List.of(Timing.DEFAULT, Timing.FAST, Timing.CAREFUL)) {
                Duration expected = timing.silenceUntilFenced().minus(Timing.DEFAULT.silenceUntilFenced());

                assertThat(whatIf(timing, journal))
                        .as(timing.profile())
                        .filteredOn(difference -> difference.kind() == Difference.Kind.FENCING)
                        .singleElement()
                        .satisfies(fence -> assertThat(
                                        fence.delta().minus(expected).abs())
                                .isLessThanOrEqualTo(Duration.ofMillis(expected.isZero() ? 0 : 1500)));
            }
        }
    }

    @Test
    void aShorterLeaseIsNotCalledLostWherePromisesHeldIt() {
        assertThat(whatIf(Timing.FAST, BACK_IN_TIME)).isEmpty();
    }

    private static List<Difference> whatIf(Timing timing, List<byte[]> journal) {
        return new WhatIf(new Supposition(_ -> timing, Set.of()), Instant.EPOCH, Instant.MAX)
                .run(past(journal), _ -> {});
    }
}
