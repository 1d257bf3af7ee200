package dev.holdfast.view.cost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.BeginMaintenance;
import dev.holdfast.core.message.OperatorCommand.ShutdownNode;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.scenario.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each act costs in a cluster of a, b and c, whose guest db runs on a. */
class CostsTest {

    private static final CostFacts WELL = Situation.well().facts();
    private static final CostFacts B_OFF =
            Situation.well().then(new Action.DrainAndStop("b"), 20).facts();
    private static final CostFacts B_OLD =
            Situation.well().then(new Action.CutReplication("a", "b"), 60).facts();
    private static final CostFacts B_FULL = Situation.well().asMachines(Map.of("b", 2));

    /** "cluster": the decision maker refuses it by its own rules. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # act           | all well    | b is off     | old replica on b | b is full
        stop a          | -           | refused      | -                | unprotected
        stop c          | -           | refused      | unprotected      | unprotected
        stop-failover c | -           | refused      | unprotected      | unprotected
        stop-freeze a   | ends        | ends         | ends             | ends
        stop-freeze c   | -           | ends         | unprotected      | unprotected
        no-drain a      | ends        | ends         | ends             | ends
        no-drain c      | -           | ends         | unprotected      | unprotected
        drain c         | -           | ends         | unprotected      | unprotected
        systemd c       | -           | ends         | unprotected      | unprotected
        address c       | -           | refused      | unprotected      | unprotected
        maintenance a   | -           | unprotected  | -                | unprotected
        maintenance c   | -           | unprotected  | unprotected      | unprotected
        kill a          | -           | ends         | -                | unprotected
        kill b c        | ends        | ends         | ends             | ends
        revoke c        | -           | refused      | unprotected      | unprotected
        fence-test c    | -           | cluster ends | unprotected      | unprotected
        fence-off c     | -           | cluster ends | unprotected      | unprotected
        watchdog-test c | -           | cluster ends | unprotected      | unprotected
        drill c         | -           | cluster ends | unprotected      | unprotected
        switchover c    | -           | -            | -                | -
        switchover b    | -           | cluster      | -                | cluster
        pause db        | unprotected | unprotected  | unprotected      | unprotected
        ignore db       | unprotected | unprotected  | unprotected      | unprotected
        guest-stop db   | -           | -            | -                | -
        """)
    void eachActHasItsCost(String act, String well, String off, String old, String full) {
        assertThat(Stream.of(WELL, B_OFF, B_OLD, B_FULL).map(facts -> answer(Costs.of(facts, plan(act)))))
                .containsExactly(well, off, old, full);
    }

    @Test
    void theRefusalNamesTheVotersAndTheGuests() {
        assertThat(Costs.of(B_OFF, plan("stop c")).losses())
                .containsExactly(
                        "Without c, 1 of 3 voters is left (b is stopped), and the quorum is lost.",
                        "Guest db would end: no guest runs without the quorum.");
    }

    @Test
    void guestsThatTwoGuardsKeepAreNotSaidToEndWithTheQuorum() {
        ClusterState state = WELL.state();
        for (NodeState node : WELL.state().nodes().values()) {
            state = state.withNode(node.withGuard(new GuardReport(Map.of(), true, Map.of(), null)));
        }
        Cost behind = Costs.of(new CostFacts(state, WELL.beats(), Set.of(), Set.of("b")), plan("stop c"));
        Cost silent = Costs.of(new CostFacts(state, WELL.beats(), Set.of("b"), Set.of()), plan("stop c"));

        assertThat(behind.isRefused()).isTrue();
        assertThat(behind.ends()).isEmpty();
        assertThat(behind.warnings()).anyMatch(warning -> warning.contains("runs on promises"));
        assertThat(answer(silent)).isEqualTo("refused");
    }

    @Test
    void theLastSpareVoteIsAWarning() {
        assertThat(Costs.of(WELL, plan("stop c")).warnings())
                .containsExactly("Without c, 2 of 3 voters are left. The quorum is lost if one more fails.");
    }

    @ParameterizedTest
    @CsvSource({"stop c", "fence-test c", "fence-off c", "watchdog-test c", "address c", "revoke c"})
    void aNodeThatIsBeingShutDownIsNoVote(String act) {
        CostFacts facts = Situation.well()
                .then(new Action.Ask(shutdown("b", ShutdownPolicy.MIGRATE)), 5)
                .facts();

        assertThat(answer(Costs.of(facts, plan(act)))).isEqualTo("refused");
        assertThat(answer(Costs.of(facts, plan(act).forced()))).isEqualTo("ends");
        assertThat(answer(Costs.of(facts, plan("stop b")))).isEqualTo("-");
    }

    @Test
    void aNodeWhoseFenceLevelIsBeingTestedIsNoVote() {
        ClusterState testing =
                DryRun.of(WELL.state(), plan("fence-test b").request()).after();

        assertThat(Costs.of(CostFacts.of(testing), plan("stop c")).votes()).contains("b is being switched off");
    }

    @ParameterizedTest
    @CsvSource({"stop c", "drill c"})
    void aVoterThatIsSilentOrBehindIsNoVoteAlthoughTheStateCallsItLive(String act) {
        CostFacts silent = new CostFacts(WELL.state(), WELL.beats(), Set.of("b"), Set.of());
        CostFacts behind = new CostFacts(WELL.state(), WELL.beats(), Set.of(), Set.of("b"));

        assertThat(answer(Costs.of(silent, plan(act)))).isEqualTo("refused");
        assertThat(answer(Costs.of(behind, plan(act)))).isEqualTo("refused");
    }

    @Test
    void withoutRunningGuestsTheQuorumMayGo() {
        CostFacts facts = Situation.well()
                .then(new Action.Ask(new OperatorCommand.RequestStop("db")), 10)
                .then(new Action.DrainAndStop("b"), 20)
                .facts();

        Cost cost = Costs.of(facts, plan("stop c"));

        assertThat(cost.losesQuorum()).isTrue();
        assertThat(answer(cost)).isEqualTo("-");
    }

    @Test
    void anIgnoredGuestWouldEndWithItsNode() {
        CostFacts facts = Situation.well()
                .then(new Action.Ask(new OperatorCommand.RequestIgnore("db")), 5)
                .facts();

        assertThat(answer(Costs.of(facts, plan("stop a")))).isEqualTo("refused");
        assertThat(answer(Costs.of(facts, plan("stop-failover a")))).isEqualTo("ends");
        assertThat(answer(Costs.of(facts, plan("maintenance a")))).isEqualTo("stays");
    }

    @ParameterizedTest
    @CsvSource({
        "stop a, stays",
        "maintenance a, stays",
        "stop-failover a, ends",
        "systemd a, ends",
        "address a, refused",
        "fence-off a, ends"
    })
    void aGuestThatMayRunOnOneNodeEndsOnlyIfThatIsMeant(String act, String answer) {
        CostFacts facts = new Situation(Situation.guest("db", null, "a"), "a", "b", "c").facts();

        assertThat(answer(Costs.of(facts, plan(act)))).isEqualTo(answer);
    }

    /** The cluster stops both for their moves, because each would fit. The second then finds no room. */
    @ParameterizedTest
    @CsvSource({"stop a", "drain a", "maintenance a", "fence-test a", "watchdog-test a", "drill a"})
    void theRoomOfAllGuestsIsCountedTogether(String act) {
        CostFacts facts = Situation.well()
                .then(new Action.Declare(Situation.guest("web", null)), 20)
                .asMachines(Map.of("b", 2, "c", 6));

        Cost cost = Costs.of(facts, plan(act));

        assertThat(cost.isRefused()).isTrue();
        assertThat(cost.isRefusedByCluster()).isFalse();
        assertThat(cost.losses()).singleElement().asString().contains("Guest web would end", "c lacks 2 GiB");
    }

    @Test
    void theLastTargetOfAGuestThatHasStoppedForItsMoveStaysOpen() {
        ClusterState moving =
                DryRun.of(B_FULL.state(), new BeginMaintenance("a")).after();

        assertThat(answer(Costs.of(CostFacts.of(moving), plan("maintenance c"))))
                .isEqualTo("refused");
    }

    @Test
    void aGuestThatEndsForAnotherReasonIsNotTheCostOfThisAct() {
        CostFacts facts = new Situation(Situation.guest("db", null, "a"), "a", "b", "c").facts();
        ClusterState stopping =
                DryRun.of(facts.state(), shutdown("a", ShutdownPolicy.FAILOVER)).after();

        assertThat(answer(Costs.of(CostFacts.of(stopping), plan("maintenance c"))))
                .isEqualTo("-");
    }

    @ParameterizedTest
    @CsvSource({
        "switchover c, true",
        "maintenance a, true",
        "stop a, true",
        "maintenance c, false",
        "stop-freeze a, false",
        "kill a, false"
    })
    void aMachineThatCannotMigrateLiveIsNamedBeforeItIsMoved(String act, boolean isNamed) {
        Cost cost = Costs.of(B_FULL, plan(act));

        assertThat(cost.warnings()
                        .contains("Guest db would restart: it was started a moment ago, or by an earlier release."))
                .isEqualTo(isNamed);
        assertThat(cost.fields().map().get("restarts")).isEqualTo(isNamed ? List.of("db") : List.of());
    }

    @Test
    void aRollingRebootNamesItTooButAColdSwitchoverAndAProgramAreNoSurprise() {
        assertThat(Cost.names(Restarts.ofReboot(B_FULL.state()))).containsExactly("db");
        assertThat(Costs.of(B_FULL, Plan.of(new OperatorCommand.Switchover("db", "c", true, 0)))
                        .restarts())
                .isEmpty();
        assertThat(Costs.of(WELL, plan("switchover c")).restarts()).isEmpty();
    }

    @Test
    void aSwitchoverThatTakesTheLastRoomOfAnotherGuestNamesIt() {
        CostFacts facts = Situation.well()
                .then(new Action.Declare(Situation.guest("web", null, "a", "c")), 20)
                .asMachines(Map.of("c", 6));

        // So far db would fail over to b, and web to c.
        assertThat(Cost.names(Costs.of(facts, plan("switchover c")).unprotected()))
                .containsExactly("web");
        assertThat(Costs.of(facts, plan("switchover b")).unprotected()).isEmpty();
    }

    @Test
    void aReplicaOlderThanMaxDataLossIsNoFailover() {
        CostFacts facts = new Situation(Situation.guest("db", Duration.ofSeconds(30), "a", "b"), "a", "b", "c")
                .then(new Action.CutReplication("a", "b"), 60)
                .facts();

        assertThat(Costs.of(facts, plan("kill a")).losses())
                .singleElement()
                .asString()
                .contains("Guest db would end", "on b", "more than maxDataLoss 30 s");
    }

    @Test
    void aNodeThatDoesNotVoteCostsItsReplicas() {
        Situation four = new Situation(Situation.guest("db", null, "a", "d"), "a", "b", "c", "d");
        four.then(new Action.DrainAndStop("b"), 20);
        assertThat(answer(Costs.of(four.facts(), plan("stop d")))).isEqualTo("unprotected");

        four.then(new Action.DrainAndStop("d"), 20);
        assertThat(answer(Costs.of(four.facts(), Plan.remove("d")))).isEqualTo("unprotected");
    }

    @Test
    void theTextIsBounded() {
        List<Cost.Item> many = IntStream.range(0, 1000)
                .mapToObj(number -> new Cost.Item("g" + number, "reason " + number))
                .toList();

        assertThat(new Cost(many, List.of(), List.of(), List.of(), false, "", true, false).warnings())
                .hasSize(11)
                .last()
                .asString()
                .endsWith("g29 and 970 more would end.");
    }

    private static String answer(Cost cost) {
        String ends = cost.isRefused() && !cost.isRefusedByCluster() ? "refused" : "ends";
        String words = (cost.isRefusedByCluster() ? "cluster " : "")
                + word(cost.ends(), ends)
                + word(cost.stays(), "stays")
                + word(cost.unprotected(), "unprotected");
        return words.isEmpty() ? "-" : words.strip();
    }

    private static String word(List<Cost.Item> items, String word) {
        assertThat(Cost.names(items)).isSubsetOf("db");
        return items.isEmpty() ? "" : word + " ";
    }

    private static Plan plan(String act) {
        List<String> words = List.of(act.split(" "));
        String name = words.get(1);
        return switch (words.getFirst()) {
            case "stop" -> Plan.stop(shutdown(name, ShutdownPolicy.MIGRATE));
            case "stop-failover" -> Plan.stop(shutdown(name, ShutdownPolicy.FAILOVER));
            case "stop-freeze" -> Plan.stop(shutdown(name, ShutdownPolicy.FREEZE));
            case "no-drain" -> Plan.stopWithGuests(List.of(name));
            case "address" -> Plan.restart(shutdown(name, ShutdownPolicy.FAILOVER));
            case "kill" -> Plan.kill(words.subList(1, words.size()));
            case "revoke" -> Plan.shutOut(name);
            default -> Plan.of(request(words.getFirst(), name));
        };
    }

    private static OperatorCommand.Request request(String verb, String name) {
        return switch (verb) {
            case "drain" -> shutdown(name, ShutdownPolicy.MIGRATE);
            case "systemd" -> shutdown(name, ShutdownPolicy.FAILOVER);
            case "maintenance" -> new BeginMaintenance(name);
            case "fence-test" -> new OperatorCommand.TestFencing(name, null);
            case "fence-off" -> new OperatorCommand.CutPower(name, true);
            case "watchdog-test" -> new OperatorCommand.TestWatchdog(name);
            case "drill" -> new OperatorCommand.DrillNode(name, null);
            case "switchover" -> new OperatorCommand.Switchover("db", name);
            case "pause" -> new OperatorCommand.PauseReplication(name);
            case "ignore" -> new OperatorCommand.RequestIgnore(name);
            case "guest-stop" -> new OperatorCommand.RequestStop(name);
            default -> throw new IllegalArgumentException(verb);
        };
    }

    private static ShutdownNode shutdown(String node, ShutdownPolicy policy) {
        return new ShutdownNode(node, policy, false);
    }
}
