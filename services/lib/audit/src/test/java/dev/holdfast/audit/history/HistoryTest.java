package dev.holdfast.audit.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.Recorded;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.audit.why.Explanation;
import dev.holdfast.audit.why.Told;
import dev.holdfast.audit.why.Why;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.guest.DrillPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.DrillGuest;
import dev.holdfast.core.message.OperatorCommand.DrillNode;
import dev.holdfast.core.message.OperatorCommand.Switchover;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The answers from the parts of a journal are those from a fold of all of it. */
class HistoryTest {

    private static final Duration QUIET = Duration.ofSeconds(120);

    private static final List<byte[]> VALUES = new ArrayList<>();
    private static List<Decision> decisions;
    private static CountedLog log;

    /** Each thing happens many checkpoints after the one before it. */
    @BeforeAll
    static void aClusterWithEveryKindOfOutage() {
        ScriptedRun run = new ScriptedRun(
                Setting.of(List.of("a", "b", "c"), Timing.DEFAULT),
                new SimulatedJournal(Recorded.CODECS, new CheckpointPlan(100, Duration.ofHours(1)), VALUES::add));
        Consumer<Action> then = action -> {
            run.act(action);
            run.runUntil(run.now().plus(QUIET));
        };
        run.powerOnAll();
        run.at(Duration.ofSeconds(5), new Action.Declare(Guests.named("web")));
        run.at(Duration.ofSeconds(6), new Action.Declare(Guests.named("db").with(GuestSpec::drill, DrillPolicy.PULL)));
        run.runUntil(QUIET);
        String first = run.runner("db").orElseThrow();
        then.accept(new Action.Ask(new DrillNode(first, null)));
        then.accept(new Action.PowerOff(first));
        then.accept(new Action.PowerOn(first));
        then.accept(new Action.Ask(new DrillGuest("db", null)));
        then.accept(new Action.Ask(new Switchover("db", first)));
        for (String other : List.of("a", "b", "c")) {
            if (!other.equals(first)) {
                run.act(new Action.CutReplication(first, other));
            }
        }
        run.runUntil(run.now().plus(QUIET));
        then.accept(new Action.Cut(first));
        then.accept(new Action.Heal(first));
        run.act(new Action.FailStarts("db", null, 100));
        then.accept(new Action.Crash("db"));
        then.accept(new Action.FailStarts("db", null, 0));
        then.accept(new Action.Ask(new OperatorCommand.ClearGuest("db")));
        then.accept(new Action.Crash("web"));
        decisions = CountedLog.decisions(VALUES);
        log = new CountedLog(VALUES::get, 0, VALUES.size());
    }

    @Test
    void receiptsAreTheSame() {
        List<Receipt> all = Receipts.of(log.whole());

        assertThat(all).extracting(Receipt::kind).contains(Receipt.Kind.values());
        assertThat(all)
                .filteredOn(Receipt::isDrill)
                .extracting(Receipt::kind)
                .contains(Receipt.Kind.FAILOVER, Receipt.Kind.MOVE);
        assertThat(all).anyMatch(receipt -> receipt.kept() != null).anyMatch(receipt -> receipt.livedOn() != null);
        assertSameReceipts(log, decisions, 1);
    }

    @Test
    void theNewestReceiptsAndTheTimesOfDecisionsAreTheSame() {
        History indexed = log.indexedBy(decisions);
        History folded = History.of(log::whole);
        List<Receipt> ofDb = Receipts.of(log.whole()).stream()
                .filter(receipt -> receipt.guest().equals("db"))
                .toList();
        Predicate<Decision> aboutDb = decision -> decision.event().entity().equals("db");

        assertThat(indexed.receipts(aboutDb, 2))
                .isEqualTo(ofDb.subList(ofDb.size() - 2, ofDb.size()))
                .isEqualTo(folded.receipts(aboutDb, 2));
        assertThat(indexed.timeOfFirst(aboutDb)).isEqualTo(folded.timeOfFirst(aboutDb));
        assertThat(indexed.timeOfLast(aboutDb)).isEqualTo(folded.timeOfLast(aboutDb));
        assertThat(indexed.timeOfFirst(aboutDb).orElseThrow())
                .isBefore(indexed.timeOfLast(aboutDb).orElseThrow());
    }

    @Test
    void explanationsAreTheSame() {
        assertSameExplanations(log, decisions, Instant.MAX, 3);
        for (int seconds = -10; seconds < 1_600; seconds += 460) {
            assertSameExplanations(log, decisions, SimulatedJournal.BEGINNING.plusSeconds(seconds), 50);
        }
    }

    @Test
    void answersAreTheSameUnderRandomFaults() {
        for (long seed = 3; seed <= 5; seed++) {
            List<byte[]> values = Recorded.journal(seed);
            CountedLog faulty = new CountedLog(values::get, 0, values.size());
            assertSameReceipts(faulty, CountedLog.decisions(values), 20);
            assertSameExplanations(faulty, CountedLog.decisions(values), Instant.MAX, 20);
        }
    }

    @Test
    void aJournalWhoseHeartbeatLogLostRecordsIsReadWholeAndThatIsSaid() {
        List<byte[]> values = Recorded.journal(10);
        CountedLog faulty = new CountedLog(values::get, 0, values.size());
        List<Decision> decided = CountedLog.decisions(values);
        List<String> notes = new ArrayList<>();

        assertThat(faulty.indexedBy(decided, decided.size(), notes::add).receipts())
                .isEqualTo(Receipts.of(faulty.whole()));
        assertThat(notes).singleElement().asString().contains("the heartbeat log started again");
    }

    @Test
    void aTimelineFromATimeIsTheSame() {
        Instant from = SimulatedJournal.BEGINNING.plusSeconds(230);
        Instant to = from.plusSeconds(200);

        Lanes lanes = Lanes.of(log.indexedBy(decisions).since(from), from, to, name -> true);

        assertThat(lanes.marks()).isNotEmpty();
        assertThat(lanes).isEqualTo(Lanes.of(log.whole(), from, to, name -> true));
    }

    @Test
    void theRecentPastOfAYoungClusterLeavesNothingOut() {
        History.Recent recent =
                new CountedLog(VALUES::get, 0, 150).indexedBy(decisions).recent(Instant.MAX);

        assertThat(recent.leavesOut()).isFalse();
        assertThat(recent.past().next().entry()).isEqualTo(1);
    }

    @Test
    void aJournalWhoseBeginningWasDeletedGivesTheReceiptsThatItStillHolds() {
        List<Receipt> all = Receipts.of(log.whole());
        int end = (int) all.getFirst().recovered().entry();
        for (int deleted : List.of(end - 150, end - 3, end + 400)) {
            CountedLog rest = new CountedLog(VALUES::get, deleted, VALUES.size());

            List<Receipt> indexed = rest.indexedBy(decisions).receipts();

            // The index also finds the report of a snapshot before the first checkpoint, where no fold begins.
            assertThat(indexed)
                    .isNotEmpty()
                    .usingRecursiveComparison()
                    .usingOverriddenEquals()
                    .ignoringOverriddenEqualsForTypes(Receipt.class, Receipt.Loss.class)
                    .ignoringFields("loss.asOf")
                    .isEqualTo(Receipts.of(rest.whole()));
            assertThat(all.stream().map(receipt -> receipt.loss().asOf()))
                    .containsAll(indexed.stream()
                            .map(receipt -> receipt.loss().asOf())
                            .toList());
        }
        assertSameExplanations(new CountedLog(VALUES::get, end + 400, VALUES.size()), decisions, Instant.MAX, 20);
    }

    @Test
    void anIndexThatLacksADecisionIsNotUsedAndThatIsSaid() {
        List<Receipt> all = Receipts.of(log.whole());
        for (int missing : List.of(0, decisions.size() / 2, decisions.size() - 1)) {
            List<Decision> fewer = new ArrayList<>(decisions);
            fewer.remove(missing);
            List<String> notes = new ArrayList<>();

            assertThat(log.indexedBy(fewer, decisions.size(), notes::add).receipts())
                    .isEqualTo(all);
            assertThat(notes).singleElement().asString().contains("Reading the whole journal", "cluster.events lacks");
        }
    }

    @Test
    void aDecisionThatTheJournalDoesNotHoldIsNeverShown() {
        List<Decision> forged = new ArrayList<>(decisions);
        Decision real = forged.get(20);
        forged.set(20, new Decision(real.sequence(), real.cause(), new NodeEvent.MaintenanceBegun("a")));
        List<String> notes = new ArrayList<>();

        Optional<Explanation> answer =
                log.indexedBy(forged, forged.size(), notes::add).why(Instant.MAX, why -> why.decision(real.sequence()));

        assertThat(answer.orElseThrow().decision().decision()).isEqualTo(real);
        assertThat(notes).hasSize(1);
    }

    /** Asks for each guest, and for every so many decisions. */
    private static void assertSameReceipts(CountedLog log, List<Decision> decisions, int every) {
        List<Receipt> all = Receipts.of(log.whole());
        History history = log.indexedBy(decisions);
        assertThat(history.receipts()).as("all").isEqualTo(all);
        Set<String> subjects = new TreeSet<>(Set.of("nobody"));
        all.forEach(receipt -> subjects.add(receipt.guest()));
        for (int number = 0; number <= decisions.size() + 1; number += every) {
            subjects.add(String.valueOf(number));
        }
        for (String subject : subjects) {
            assertThat(history.receipt(subject)).as("receipt " + subject).isEqualTo(Receipts.find(all, subject));
        }
    }

    private static void assertSameExplanations(CountedLog log, List<Decision> decisions, Instant until, int every) {
        Why whole = new Why(log.whole(), until);
        log.indexedBy(decisions).why(until, why -> {
            assertThat(why.names()).isEqualTo(whole.names());
            assertThat(why.obstacle()).isEqualTo(whole.obstacle());
            for (String name : whole.names()) {
                assertThat(shown(why.named(name))).as("why " + name).isEqualTo(shown(whole.named(name)));
            }
            for (int number = 0; number <= decisions.size() + 1; number += every) {
                assertThat(shown(why.decision(number))).as("why " + number).isEqualTo(shown(whole.decision(number)));
            }
            return why;
        });
    }

    /** A chain does not show how long a silence had to be. */
    private static Optional<Explanation> shown(Optional<Explanation> answer) {
        return answer.map(full -> new Explanation(
                full.subject(),
                full.decision(),
                full.chain().stream()
                        .map(told -> new Told(
                                told.entry(), told.at(), told.decision(), told.profile(), null, told.input(), null))
                        .toList(),
                full.refused(),
                full.standing()));
    }
}
