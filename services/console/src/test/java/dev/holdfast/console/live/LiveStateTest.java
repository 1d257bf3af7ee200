package dev.holdfast.console.live;

import static dev.holdfast.schemas.TopicCatalogue.AUDIT_JOURNAL;
import static dev.holdfast.schemas.TopicCatalogue.CLUSTER_EVENTS;
import static dev.holdfast.schemas.TopicCatalogue.CLUSTER_STATE;
import static dev.holdfast.schemas.TopicCatalogue.NODE_HEARTBEATS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.JournalEntry;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.Origin;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.journal.StateEntities;
import dev.holdfast.schemas.Topic;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import dev.holdfast.view.overview.Versions;
import dev.holdfast.view.read.LastOutages.Outage;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.PromisedGuests;
import java.lang.module.ModuleDescriptor.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class LiveStateTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration BEAT = Duration.ofMillis(200);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static ClusterState well;
    private static ClusterState afterLoss;
    private static GuestEvent.GuestRecovered recovered;

    private final Map<Topic, Long> offsets = new HashMap<>();
    private Duration time = Duration.ZERO;
    private final LiveState live = new LiveState(() -> time.toNanos(), () -> START.plus(time));

    @BeforeAll
    static void simulate() {
        ScriptedRun run = new ScriptedRun(Setting.of(List.of("a", "b", "c"), Timing.DEFAULT));
        run.powerOnAll();
        run.runUntil(Duration.ofSeconds(10));
        well = run.state();
        run.act(new Action.Declare(Guests.named("db")));
        run.runUntil(Duration.ofSeconds(40));
        run.act(new Action.PowerOff(run.runner("db").orElseThrow()));
        run.runUntil(Duration.ofSeconds(80));
        afterLoss = run.state();
        recovered = run.decided(GuestEvent.GuestRecovered.class).getLast();
    }

    @Test
    void nothingIsShownBeforeEveryTopicIsReadToItsEnd() {
        live.report(List.of());
        takeBehindOn(CLUSTER_EVENTS, entities(well));

        assertThat(live.now().overview()).isNull();
        assertThat(live.now().problem()).isEqualTo(Reading.STARTING);

        take(List.of());
        assertThat(live.now().overview().state()).isEqualTo(well);
    }

    @Test
    void aClusterWithoutDecisionsSaysSo() {
        take(List.of());

        assertThat(live.now().problem()).isEqualTo(LiveState.NO_DECISIONS);
    }

    @Test
    void theFirstStateWaitsForWhatNodesReport() {
        take(entities(well));
        beats(4);
        assertThat(live.now().overview()).isNull();

        live.report(List.of(new Finding(Finding.Area.DISK, "a", true, "Node a: the disk hangs", "")));
        assertThat(live.now().overview().health().headline()).isEqualTo("NOT WELL: Node a: the disk hangs.");
    }

    @Test
    void versionsAreForgottenWhenNobodyAsksTheNodesAgain() {
        follow();
        live.report(new Versions(Map.of("a", Version.parse("0.3"))));
        assertThat(live.now().overview().versions().of("a")).isEqualTo("0.3");

        time = time.plusSeconds(10);
        beats(4);
        assertThat(live.now().overview().versions().of("a")).isNull();
    }

    @Test
    void whatGuardsSayCountsForAMomentAndUntilTheNextHeartbeat() {
        PromisedGuests promised = new PromisedGuests(Map.of("a", List.of("db")), List.of());
        follow();
        live.report(promised);
        assertThat(live.now().promised()).isEqualTo(promised);
        time = time.plusSeconds(5);
        assertThat(live.now().promised()).isEqualTo(PromisedGuests.NONE);

        live.report(promised);
        beats(4);
        assertThat(live.now().promised()).isEqualTo(PromisedGuests.NONE);
    }

    @Test
    void theAgeIsCountedUpToTheQuestion() {
        follow();
        assertThat(live.now().overview().health().isWell()).isTrue();
        assertThat(live.now().problem()).isEmpty();

        time = time.plusSeconds(6);
        assertThat(live.now().overview().age()).isEqualTo(Duration.ofSeconds(6));
        assertThat(live.now().overview().health().isWell()).isFalse();
        assertThat(live.now().problem()).isEqualTo(LiveState.SILENT);
    }

    @Test
    void heartbeatsThatStoodOnTheLogAtTheStartAreAsOldAsTheClocksSay() {
        List<Received> log = new ArrayList<>(entities(well));
        log.add(beat());
        time = MINUTE;
        take(log);
        time = time.plusSeconds(3);

        assertThat(live.now().overview().age()).isEqualTo(Duration.ofSeconds(63));
    }

    @Test
    void aClockThatCallsAnOldHeartbeatNewIsNotBelieved() {
        time = MINUTE;
        Received fromTheFuture = beat();
        time = Duration.ZERO;
        take(entities(well));
        take(List.of(fromTheFuture));
        time = MINUTE;

        assertThat(live.now().overview().age()).isNull();
    }

    @Test
    void theThreeBatchesAfterAPauseAreNotFresh() {
        follow();
        time = time.plus(MINUTE);

        beats(3);
        assertThat(live.now().overview().age()).isGreaterThan(MINUTE);
        beats(1);
        assertThat(live.now().overview().age()).isZero();
    }

    @Test
    void heartbeatsThatAreReadWhileCatchingUpAreNotFresh() {
        follow();
        time = time.plus(MINUTE);
        for (int i = 0; i < 10; i++) {
            takeBehindOn(NODE_HEARTBEATS, List.of(beat()));
        }
        beats(1);

        assertThat(live.now().overview().age()).isGreaterThan(MINUTE);
    }

    @Test
    void halfOfATransactionIsNeverShown() {
        follow();
        List<Received> transaction = entities(afterLoss);

        takeBehindOn(CLUSTER_STATE, transaction.subList(0, 3));
        assertThat(live.now().overview().state()).isEqualTo(well);
        takeBehindOn(CLUSTER_STATE, transaction.subList(3, transaction.size()));
        take(List.of());
        assertThat(live.now().overview().state()).isEqualTo(afterLoss);
    }

    @Test
    void aStateThatIsBehindTheJournalGrowsOldAlthoughHeartbeatsArrive() {
        follow();
        Decision newer = new Decision(afterLoss.decisions(), null, recovered);
        take(List.of(record(AUDIT_JOURNAL, "", new JournalDecision(1, JournalEntry.VERSION, newer))));
        beats(20);
        assertThat(live.now().overview().age()).isEqualTo(BEAT.multipliedBy(20));

        take(entities(afterLoss));
        assertThat(live.now().overview().age()).isZero();
    }

    @Test
    void heartbeatsThatTheJournalLacksAreUndecided() {
        follow();
        Position newest = new Position(NODE_HEARTBEATS.name(), offsets.get(NODE_HEARTBEATS));
        take(List.of(record(
                AUDIT_JOURNAL,
                "",
                new JournalInput(1, JournalEntry.VERSION, newest, START, null, null, Map.of(), ""))));
        beats(102);

        assertThat(live.now().overview().health().headline()).contains("Nothing was decided for 20 s");
    }

    @Test
    void afterAFaultTheLastStateStaysUntilTheLogIsReadAgain() {
        follow();
        live.lost("The log does not answer.");
        takeBehindOn(CLUSTER_EVENTS, entities(afterLoss));
        assertThat(live.now().overview().state()).isEqualTo(well);
        assertThat(live.now().problem()).isEqualTo("The log does not answer.");

        beats(1);
        assertThat(live.now().overview().state()).isEqualTo(afterLoss);
        assertThat(live.now().overview().age()).as("read late").isEqualTo(BEAT);
        assertThat(live.now().problem()).isEmpty();
    }

    @Test
    void onlyTheNewestEventsAreKeptNewestFirst() {
        follow();
        List<Received> many = new ArrayList<>();
        for (int sequence = 1; sequence <= 700; sequence++) {
            many.add(record(CLUSTER_EVENTS, "db", new Decision(sequence, null, recovered)));
        }
        take(many);

        assertThat(live.now().events())
                .hasSize(500)
                .extracting(Occurrence::offset)
                .startsWith(699L)
                .endsWith(200L);
    }

    @Test
    void anOutageIsShownAtOnceAndItsLengthWhenThatIsMeasured() {
        follow();
        take(List.of(record(CLUSTER_EVENTS, "db", new Decision(1, null, recovered))));
        assertThat(live.now().overview().lastOutages()).containsEntry("db", new Outage(recovered, null));

        live.measure(Map.of("db", new Outage(recovered, MINUTE), "removed", new Outage(recovered, MINUTE)));
        assertThat(live.now().overview().lastOutages()).isEqualTo(Map.of("db", new Outage(recovered, MINUTE)));
    }

    @Test
    void theValuesOfAnEarlierSpecificationStayMaskedAfterItsDecisionIsForgotten() {
        follow();
        GuestSpec plain = Guests.named("gone");
        GuestSpec gone = plain.toBuilder()
                .set(GuestSpec::environment, Map.of("LICENCE", "marked-value"))
                .set(GuestSpec::address, null)
                .set(GuestSpec::maxDataLoss, null)
                .build();
        take(List.of(
                record(CLUSTER_EVENTS, "gone", new Decision(1, null, new GuestEvent.GuestDeclared("gone", gone)))));
        live.lost("The log does not answer.");
        take(entities(afterLoss));

        assertThat(live.now().events()).isEmpty();
        assertThat(live.now().secrets().masked("bad licence marked-value")).isEqualTo("bad licence (masked)");
    }

    private void follow() {
        live.report(List.of());
        take(entities(well));
        beats(4);
    }

    private void beats(int count) {
        for (int i = 0; i < count; i++) {
            time = time.plus(BEAT);
            take(List.of(beat()));
        }
    }

    private void take(List<Received> records) {
        live.take(new Batch(records, Set.copyOf(LogFold.TOPICS)));
    }

    private void takeBehindOn(Topic topic, List<Received> records) {
        Set<Topic> others = new HashSet<>(LogFold.TOPICS);
        others.remove(topic);
        live.take(new Batch(records, others));
    }

    private List<Received> entities(ClusterState state) {
        return StateEntities.all(state).entrySet().stream()
                .map(entity -> record(CLUSTER_STATE, entity.getKey(), entity.getValue()))
                .toList();
    }

    private Received beat() {
        return record(
                NODE_HEARTBEATS,
                "a",
                new Heartbeat(
                        "a",
                        "topic",
                        new Incarnation(1, 1),
                        "boot",
                        1,
                        Map.of(),
                        0,
                        offsets.getOrDefault(NODE_HEARTBEATS, -1L),
                        time,
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(5),
                        "process",
                        1,
                        Map.of(),
                        null));
    }

    private Received record(Topic topic, String key, Record body) {
        long offset = offsets.compute(topic, (_, last) -> last == null ? 0 : last + 1);
        return new Received.Message(
                new Origin(topic.name(), 0, offset, START.plus(time)), key, "", body, Optional.empty());
    }
}
