package dev.holdfast.view.cost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.Notice;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What people are told beforehand when a cluster of five voters is about to lose its promises. */
@NullMarked
class FiveVotersTest {
    private static final CostFacts WELL = fiveVoters().asSimulated();
    private static final CostFacts D_OFF =
            fiveVoters().then(new Action.DrainAndStop("d"), 20).asSimulated();

    @Test
    void statusSaysNothingWhileAllVotersRun() {
        assertThat(status(WELL)).isEmpty();
    }

    @Test
    void statusWarnsAsSoonAsOneVoterIsOff() {
        assertThat(status(D_OFF))
                .contains("Note: if one more voter fails, too few are left to promise, and guests end if the log stalls"
                        + " for a whole lease. To do: bring the missing voters back before any other work");
    }

    @Test
    void statusSaysThatThePromisesHaveEndedWithTwoVotersOff() {
        CostFacts facts = fiveVoters()
                .then(new Action.DrainAndStop("d"), 20)
                .then(new Action.DrainAndStop("e"), 20)
                .asSimulated();

        assertThat(status(facts).orElseThrow()).startsWith("Note: too few voters are left to promise, so guests end");
    }

    @Test
    void theStopOfTheFirstVoterWarnsOfTheNextLoss() {
        assertThat(Costs.of(WELL, stop("e")).warnings())
                .containsExactly(
                        "Without e, 4 of 5 voters are left. If one more voter fails, too few are left to promise,"
                                + " and guests end if the log stalls for a whole lease.");
    }

    @Test
    void theStopOfASecondVoterSaysThatItEndsThePromises() {
        Cost cost = Costs.of(D_OFF, stop("e"));

        assertThat(cost.warnings())
                .containsExactly(
                        "Without e, 3 of 5 voters are left (d is stopped). Too few voters are left to promise, so"
                                + " guests end if the log stalls for a whole lease. The quorum is lost if one more fails.");
        assertThat(cost.isRefused()).isFalse();
    }

    @Test
    void maintenanceOfASecondVoterWarnsAgainstSwitchingItOff() {
        assertThat(Costs.of(D_OFF, maintenance("e")).warnings())
                .containsExactly(
                        "Keep e running. Without e, 3 of 5 voters are left (d is stopped). Too few voters are left"
                                + " to promise, so guests end if the log stalls for a whole lease. The quorum is lost if one more fails.");
    }

    @Test
    void maintenanceOfTheFirstVoterOrOfOneThatIsOffCostsNoPromise() {
        assertThat(Costs.of(WELL, maintenance("e")).warnings()).isEmpty();
        assertThat(Costs.of(D_OFF, maintenance("d")).warnings()).isEmpty();
    }

    private static Situation fiveVoters() {
        return new Situation(Situation.guest("db", null), "a", "b", "c", "d", "e");
    }

    private static Optional<String> status(CostFacts facts) {
        return new Overview(facts.state(), facts.beats(), Map.of())
                .promiseNotice()
                .filter(notice -> notice.name().equals("promises"))
                .map(Notice::sentence);
    }

    private static Plan stop(String node) {
        return Plan.stop(new OperatorCommand.ShutdownNode(node, ShutdownPolicy.MIGRATE, false));
    }

    private static Plan maintenance(String node) {
        return Plan.of(new OperatorCommand.BeginMaintenance(node));
    }
}
