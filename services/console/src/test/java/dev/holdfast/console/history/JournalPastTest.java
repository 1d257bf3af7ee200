package dev.holdfast.console.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.audit.fold.Past.Turn;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.audit.timeline.Lanes.Kind;
import dev.holdfast.audit.timeline.Lanes.Lane;
import dev.holdfast.console.http.Templates;
import dev.holdfast.console.page.Times;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.simulator.journal.SimulatedJournal;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.overview.PastOverview;
import dev.holdfast.view.read.Occurrence;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalPastTest {

    private static final Scope ALL = new Scope("/", null, Range.HOUR, null);

    private RecordedCluster cluster;
    private JournalPast past;
    private String owner;

    @BeforeEach
    void aClusterWithOneGuest(@TempDir Path folder) {
        cluster = new RecordedCluster(folder, Guests.named("db"));
        past = cluster.past;
        owner = cluster.run.runner("db").orElseThrow();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aMomentIsWhatStatusAtFoldsAndIsFoldedOnce() {
        cluster.then(new Action.PowerOff(owner));
        Instant fenced = fencing().recordedAt();

        Moment moment = past.at(fenced);

        assertThat(past.at(fenced)).isSameAs(moment);
        assertThat(cluster.sourcesOpened).isOne();
        try (JournalSource source = cluster.source()) {
            PastOverview printed = PastOverview.at(source.past(fenced), fenced);
            Overview overview = printed.overview();
            assertThat(moment.entry()).isEqualTo(printed.entry());
            assertThat(moment.overview().state()).isEqualTo(overview.state());
            assertThat(moment.overview().health()).isEqualTo(overview.health());
        }
        assertThat(moment.events()).extracting(Occurrence::at).isSortedAccordingTo((a, b) -> b.compareTo(a));
        assertThat(moment.events()).anyMatch(JournalPastTest::isFencing).allMatch(News::is);
        assertThat(past.at(moment.earlier()).events()).noneMatch(JournalPastTest::isFencing);
        assertThat(past.at(moment.earlier()).later()).isEqualTo(fenced);
        assertThat(past.at(moment.later()).earlier()).isEqualTo(fenced);
    }

    @Test
    void aMomentOutsideTheJournalIsRefusedInPlainWords() {
        assertThatThrownBy(() -> past.at(SimulatedJournal.BEGINNING.minusSeconds(60)))
                .isInstanceOf(Failure.class)
                .hasMessageStartingWith("The journal starts at");
        assertThatThrownBy(() -> past.at(cluster.now().at().plusSeconds(3_600))).hasMessageContaining("in the future");
    }

    @Test
    void theFirstLookDoesNotWaitAndLaterOnesReadOnlyNewEntries() {
        assertThat(cluster.recordsRead).isZero();
        assertThat(past.timeline(ALL).isReading()).isTrue();
        assertThat(cluster.settled(ALL).note()).isEmpty();
        long before = cluster.recordsRead - cluster.values.size();
        int opened = cluster.sourcesOpened;

        cluster.then(new Action.PowerOff(owner));
        Timeline timeline = cluster.settled(ALL);

        assertThat(cluster.recordsRead - cluster.values.size()).isEqualTo(before);
        assertThat(cluster.sourcesOpened).isEqualTo(opened);
        assertThat(lane(timeline, owner).spans().getLast().kind()).isEqualTo(Kind.DOWN);
        try (JournalSource source = cluster.source()) {
            assertThat(past.outages(ALL).rows())
                    .hasSize(1)
                    .isEqualTo(Receipts.of(source.past()).stream()
                            .map(OutageList.Row::of)
                            .toList());
            Lanes printed = Lanes.of(source.past(), Instant.EPOCH, Instant.MAX, owner::equals);
            assertThat(lane(timeline, owner).spans().reversed().subList(0, 2))
                    .isEqualTo(printed.lanes().getFirst().spans().reversed().subList(0, 2));
        }
    }

    @Test
    void aNewDecisionRenewsTheTimelineBeforeItsTenSecondsAreOver() {
        cluster.settled(ALL);
        cluster.pass(Duration.ofSeconds(7));
        Instant first = cluster.settled(ALL).to();
        cluster.pass(Duration.ofSeconds(2));
        assertThat(cluster.settled(ALL).to()).isEqualTo(first);

        cluster.run.act(new Action.Crash("db"));
        cluster.pass(Duration.ofSeconds(2));
        cluster.events = cluster.turns().reversed().stream()
                .flatMap(turn -> turn.decisions().reversed().stream()
                        .<Occurrence>map(each -> new Occurrence.Decided(turn.recordedAt(), 0, each.decision())))
                .toList();

        assertThat(cluster.settled(ALL).to()).isAfter(first);
    }

    @Test
    void withoutAnAnswerOfTheLogTheTimelineStaysAndSaysHowOldItIs() {
        Timeline current = cluster.settled(ALL);
        cluster.waited = Duration.ofMinutes(1);
        assertThat(cluster.settled(ALL).note()).startsWith("The log does not answer. Shown up to");

        cluster.answers = false;
        cluster.waited = Duration.ofMinutes(2);
        Timeline old = cluster.settled(ALL);

        assertThat(old.lanes()).isEqualTo(current.lanes());
        assertThat(old.note()).contains("does not answer", Times.full(current.to()));
        assertThat(past.outages(ALL).note()).isEqualTo(old.note());
        assertThat(Templates.render("history/timeline.jte", Map.of("timeline", old)))
                .contains("lanes-old");

        cluster.answers = true;
        cluster.waited = Duration.ZERO;
        cluster.then(new Action.PowerOff(owner));
        assertThat(cluster.settled(ALL).note()).isEmpty();
        assertThat(past.outages(ALL).rows()).hasSize(1);
    }

    @Test
    void anOutageBeforeTheLastHourIsListedAndDrawn() {
        cluster.then(new Action.PowerOff(owner));
        cluster.pass(Duration.ofSeconds(80));
        cluster.waited = Duration.ofHours(2);

        Timeline timeline = cluster.settled(new Scope("/", null, Range.OUTAGE, null));

        assertThat(past.outages(ALL).rows()).extracting(OutageList.Row::guest).containsExactly("db");
        assertThat(timeline.lanes()).extracting(Lane::name).containsExactly(owner, "db");
        assertThat(timeline.leftOut()).isEqualTo("2 lanes without a change are left out.");
        assertThat(lane(timeline, owner).spans())
                .extracting(Lanes.Span::kind)
                .containsExactly(Kind.WELL, Kind.UNCERTAIN, Kind.DOWN);
        assertThat(cluster.settled(new Scope("/node", owner, Range.OUTAGE, null))
                        .lanes())
                .isEqualTo(List.of(lane(timeline, owner)));
    }

    private static boolean isFencing(Occurrence event) {
        return event instanceof Occurrence.Decided decided
                && decided.decision().event() instanceof NodeEvent.NodeFenced;
    }

    private Turn fencing() {
        return cluster.turns().stream()
                .filter(turn -> turn.decisions().stream()
                        .anyMatch(each -> each.decision().event() instanceof NodeEvent.NodeFenced))
                .findFirst()
                .orElseThrow();
    }

    private static Lane lane(Timeline timeline, String name) {
        return timeline.lanes().stream()
                .filter(lane -> lane.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
