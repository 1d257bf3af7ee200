package dev.holdfast.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.mutation.Parts;
import dev.holdfast.simulator.world.Simulation;
import dev.holdfast.simulator.world.engine.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CampaignTest {

    /** Seeds that have shown a mistake, such as 5491: a guest whose volume is damaged keeps that node from its rival. */
    @ParameterizedTest
    @ValueSource(longs = {1162, 1762, 5491, 8771, 9516, 13747, 13899, 14811, 18939})
    void rareCoincidencesEndWell(long seed) {
        for (Simulation.Order order : new Campaign.Plan(seed, 1, 3, Fault.assumed()).orders(seed)) {
            assertThat(Simulation.run(order, Story.untold()).violation()).isNull();
        }
    }

    /**
     * In 740, a node that ran on promises joins anew, and is lost before its guest starts again. In 11116, the order of a fence test
     * is withdrawn while its verdict waits for a node that runs on promises.
     */
    @ParameterizedTest
    @ValueSource(longs = {740, 877, 1926, 10_955, 11_042, 11_116, 13_154})
    void rareCoincidencesWithPromisesEndWell(long seed) {
        Told told = new Told();

        Campaign.run(new Campaign.Plan(seed, 1, 3, Fault.assumed()), told);

        assertThat(told.violations).isEmpty();
    }

    /**
     * In 231, a node without a vote is the first after an outage. In 1753, one voter hangs and another uses a boot counter twice. In
     * 1775, a node's services end just after its timing became longer. In 711, they end before they have read a false fence.
     */
    @ParameterizedTest
    @CsvSource({"4, 231", "4, 711", "4, 1753", "5, 1775"})
    void rareCoincidencesInLargerClustersEndWell(int nodes, long seed) {
        Told told = new Told();

        Campaign.run(new Campaign.Plan(seed, 1, nodes, Fault.assumed()), told);

        assertThat(told.violations).isEmpty();
    }

    /** The log loses the first heartbeats after a reboot, and the node's services then stay away. */
    @Test
    void aGuestThatDiedInAnUnrecordedRebootFailsOver() {
        Simulation.Order order = new Simulation.Order(861, 3, Fault.assumedForPlainGuests(), Parts.REAL, Set.of());

        assertThat(Simulation.run(order, Story.untold()).violation()).isNull();
    }

    /** While the node is silent, the log stalls before the repair or beyond it, or another guest is on its way to that node. */
    @ParameterizedTest
    @CsvSource({"7965", "19869", "14181"})
    void theJudgesAllowAsLongAsTheRuleWaitsForASilentNode(long seed) {
        Simulation.Order order = new Simulation.Order(seed, 3, Fault.assumed(), Parts.REAL, Set.of());

        assertThat(Simulation.run(order, Story.untold()).violation()).isNull();
    }

    /** A guest keeps its node from the one that it requires, and a guest leaves a partner whose replication is paused. */
    @ParameterizedTest
    @CsvSource({"119, 'planned-work,command'", "771, 'planned-work,command,power-loss,cold-start'"})
    void strictRulesNeitherDeadlockNorStayBroken(long seed, String faults) {
        assertThat(run(seed, Fault.named(faults)).violation()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"3, 60", "4, 20", "5, 20"})
    void whatIsToleratedNeverEndsInAViolation(int nodes, long seeds) {
        Campaign.Plan plan = new Campaign.Plan(1, seeds, nodes, Fault.assumed());
        Told told = new Told();

        Campaign.Outcome outcome = Campaign.run(plan, told);

        assertThat(told.violations).isEmpty();
        assertThat(outcome.events()).isGreaterThan(1_000 * seeds);
        assertThat(outcome.coverage().rules()).containsKeys(
                "R1_INCARNATION", "R6_SILENCE", "R7_IGNORED", "R8_POSSIBLE_RUNNERS", "R10_FREEZE", "R11_PROMOTION",
                "COLD_START_TIMED", "OWN_FENCE", "POWER_FENCING", "POWER_OFF", "V3_ON_PROMISES", "PROMISES", "RESUMED");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"CLOCK_WRONG, 200", "WATCHDOG_LATE, 200", "LOST_UNSEEN, 400", "FROZEN, 100", "LEVEL_LIES, 100"})
    void whatIsBeyondThatIsFound(Fault fault, long most) {
        List<Fault> faults = List.of(fault, Fault.CUT_OUT, Fault.CUT_OFF);
        for (long seed = 1; seed <= most; seed++) {
            if (run(seed, faults).violation() != null) {
                return;
            }
        }
        throw new AssertionError(most + " runs with " + fault + " and no violation");
    }

    @Test
    void oneSeedIsOneRun() {
        for (long seed = 1; seed <= 5; seed++) {
            Simulation.Result one = run(seed, Fault.beyond());
            Simulation.Result again = run(seed, Fault.beyond());

            assertThat(again.trace()).isEqualTo(one.trace());
            assertThat(again.events()).isEqualTo(one.events());
            assertThat(again.coverage().rules()).isEqualTo(one.coverage().rules());
        }
        assertThat(run(1, Fault.assumed()).trace()).isNotEqualTo(run(2, Fault.assumed()).trace());
    }

    @Test
    void aPlanThatCannotBeRunIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Campaign.Plan(1, 0, 3, Fault.assumed())).withMessageContaining("seeds is 0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Campaign.Plan(1, 1, 7, Fault.assumed())).withMessageContaining("nodes is 7");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Fault.named("power-los")).withMessageContaining("power-loss");
    }

    private static Simulation.Result run(long seed, List<Fault> faults) {
        return Simulation.run(
                new Simulation.Order(seed, 3, faults, Parts.REAL, Set.of(), Simulation.Fencing.neededBy(faults)), Story.untold());
    }

    private static final class Told implements Campaign.Listener {

        private final List<String> violations = new ArrayList<>();

        @Override
        public void at(long seeds, long events, long found) {
            // Nobody waits.
        }

        @Override
        public void violated(Simulation.Order order, Simulation.Result result) {
            violations.add("seed " + result.seed() + ": " + result.violation().invariant() + ": "
                    + result.violation().getMessage());
        }
    }
}
