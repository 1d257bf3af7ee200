package dev.holdfast.audit.replay;

import static dev.holdfast.audit.Recorded.CODECS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.Recorded;
import dev.holdfast.audit.file.Mask;
import dev.holdfast.audit.file.MaskedJournal;
import dev.holdfast.audit.file.Slice;
import dev.holdfast.audit.fold.JournalReader;
import dev.holdfast.audit.fold.Past;
import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.event.GuestEvent.GuestWaiting;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.reason.StoredReason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.input.InputReader;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.encoding.journal.EntityCodec;
import dev.holdfast.encoding.journal.JournalHead;
import dev.holdfast.encoding.journal.JournalLines;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A journal of rules 4 whose release worded every sentence otherwise. */
class RewordedJournalTest {

    private static final String OTHER = "in other words, ";

    private static final List<Consumed> INPUTS = new ArrayList<>();
    private static List<byte[]> journal;

    @BeforeAll
    static void aClusterIsJournalled() {
        byte[] raise = CODECS.of(TopicCatalogue.CLUSTER_SETTINGS).encode(new RaiseRules(RulesVersion.V4, "ann"));
        INPUTS.add(new Consumed(
                new Position(TopicCatalogue.CLUSTER_SETTINGS.name(), 0),
                Instant.EPOCH,
                RaiseRules.KEY.getBytes(StandardCharsets.UTF_8),
                raise,
                Map.of()));
        JournalReader reader = new JournalReader(CODECS);
        for (byte[] value : withAFailoverAndAWait()) {
            if (reader.read(value) instanceof JournalReader.Line.Read(JournalInput input)) {
                INPUTS.add(Consumed.of(input));
            }
        }
        journal = written(UnaryOperator.identity());
    }

    private static List<byte[]> withAFailoverAndAWait() {
        return LongStream.rangeClosed(1, 50)
                .mapToObj(Recorded::journal)
                .filter(values -> has(values, GuestWaiting.class::isInstance))
                .filter(values -> has(values, event -> recoversAfter(event, "silent since")))
                .findFirst()
                .orElseThrow();
    }

    private static boolean has(List<byte[]> values, Predicate<Event> wanted) {
        return values.stream()
                .map(new JournalReader(CODECS)::read)
                .anyMatch(line -> line instanceof JournalReader.Line.Read(JournalDecision decided)
                        && wanted.test(decided.decision().event()));
    }

    private static boolean recoversAfter(Event event, String fence) {
        return event instanceof GuestRecovered back
                && String.valueOf(back.fence()).contains(fence);
    }

    @Test
    void itReplaysFromItsBeginningAndFromACheckpoint() {
        for (long from : List.of(1L, journal.size() / 2L)) {
            ReplayResult result = new Replay(CODECS).run(journal.iterator(), from, _ -> {});

            assertThat(result.isSound()).as("%s", result).isTrue();
            assertThat(result.checkpoints()).isGreaterThan(5);
        }
    }

    @Test
    void thePastHasTheRecordedWordsInItsStatesAndInWhatQuotesThem() {
        List<String> waits = new ArrayList<>();
        List<Event> events = new ArrayList<>();
        new Past(CODECS, journal.iterator()).forEachRemaining(turn -> {
            turn.after().guests().values().stream()
                    .filter(guest -> guest.waiting() != null)
                    .forEach(guest -> waits.add(guest.waiting().reason()));
            JournalDecision.decisionsOf(turn.decisions()).forEach(decision -> events.add(decision.event()));
        });

        assertThat(waits).isNotEmpty().allMatch(reason -> reason.startsWith(OTHER));
        assertThat(events).anyMatch(event -> recoversAfter(event, OTHER));
    }

    @Test
    void anotherCodeIsAMismatch() {
        assertMismatch(reason -> new StoredReason("node-quiet", reason.values(), reason.text()));
    }

    @Test
    void anotherValueIsAMismatch() {
        assertMismatch(reason -> new StoredReason(reason.code(), reason.values().reversed(), reason.text()));
    }

    @Test
    void aMissingReasonIsAMismatch() {
        assertMismatch(_ -> null);
    }

    @Test
    void maskingRenamesGuestsInValuesAndLeavesCodesThatHoldTheirNames() throws IOException {
        Slice all = Slice.find(CODECS, journal.iterator(), Instant.MIN, Instant.MAX);
        Set<String> guests = new HashSet<>(all.guests());
        guests.addAll(Set.of("silent", "still"));
        List<byte[]> values = new ArrayList<>();
        MaskedJournal masked = new MaskedJournal(Mask.of(guests, all.nodes()), CODECS, values::add);
        for (byte[] value : journal) {
            masked.add(value);
        }

        ReplayResult result = new Replay(CODECS).run(values.iterator());

        assertThat(result.isSound()).as("%s", result).isTrue();
    }

    private static void assertMismatch(UnaryOperator<StoredReason> change) {
        List<byte[]> changed = written(decision ->
                decision.cause().reason() instanceof StoredReason reason && "node-silent".equals(reason.code())
                        ? with(decision, change.apply(reason), decision.event())
                        : decision);

        Mismatch first =
                new Replay(CODECS).run(changed.iterator()).firstMismatch().orElseThrow();

        assertThat(first.replayed().cause().reason().code()).isEqualTo("node-silent");
    }

    private static List<byte[]> written(UnaryOperator<Decision> change) {
        InputReader reader = new InputReader(CODECS);
        EntityCodec entities = new EntityCodec(CODECS);
        CheckpointPlan checkpoints = new CheckpointPlan(Recorded.CHECKPOINT_EVERY, Duration.ofHours(1));
        List<byte[]> values = new ArrayList<>();
        ClusterState state = ClusterState.EMPTY;
        JournalHead head = JournalHead.NONE;
        for (Consumed record : INPUTS) {
            Input input = reader.read(record).input();
            DecisionMaker.Outcome outcome = inOtherWords(state, input);
            state = outcome.state();
            JournalLines lines = new JournalLines(head, checkpoints, record.recordedAt());
            lines.write(
                    record,
                    input.body().summary(),
                    outcome.decisions().stream().map(change).toList(),
                    state,
                    CODECS.of(TopicCatalogue.AUDIT_JOURNAL),
                    entities);
            lines.lines().forEach(line -> values.add(line.value()));
            head = lines.head();
        }
        return values;
    }

    /** Decides as a release would that words each sentence otherwise. A sentence may quote an earlier one of its turn. */
    private static DecisionMaker.Outcome inOtherWords(ClusterState state, Input input) {
        List<Decision> reworded = List.of();
        for (int round = 0; round < 10; round++) {
            DecisionMaker.Outcome outcome = DecisionMaker.decide(state, input, reworded);
            reworded = outcome.decisions().stream()
                    .map(RewordedJournalTest::reworded)
                    .toList();
            if (reworded.equals(outcome.decisions())) {
                return outcome;
            }
        }
        throw new AssertionError("the recorded words are not taken: " + reworded);
    }

    private static Decision reworded(Decision decision) {
        StoredReason reason = decision.cause().reason();
        if (reason == null || reason.text().startsWith(OTHER)) {
            return decision;
        }
        Event event =
                decision.event() instanceof GuestWaiting(String guest, String text, List<String> refused, String key)
                        ? new GuestWaiting(
                                guest, text, refused.stream().map(OTHER::concat).toList(), key)
                        : decision.event();
        return with(decision, new StoredReason(reason.code(), reason.values(), OTHER + reason.text()), event);
    }

    private static Decision with(Decision decision, StoredReason reason, Event event) {
        Cause cause = decision.cause();
        return new Decision(
                decision.sequence(),
                new Cause(cause.rule(), cause.input(), cause.logOffset(), cause.evidence(), reason),
                event);
    }
}
