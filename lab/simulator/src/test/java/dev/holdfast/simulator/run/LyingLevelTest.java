package dev.holdfast.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.invariant.Violation;
import dev.holdfast.simulator.mutation.Mutation;
import dev.holdfast.simulator.mutation.Parts;
import dev.holdfast.simulator.world.Simulation;
import dev.holdfast.simulator.world.engine.Story;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Cables are moved in secret, so a proof is false and a guest runs twice. F5 and F9 limit what comes of it. */
class LyingLevelTest {

    private static final List<Fault> FAULTS = List.of(Fault.LEVEL_LIES, Fault.CUT_OUT);

    /** In this run a node is fenced falsely, and is heard again afterwards. */
    private static final long FIRST_SEED = 17;

    @Test
    void aNodeThatIsFencedFalselyEndsItsGuests() {
        List<Simulation.Result> results =
                runs(Parts.REAL, Budget.seeds(4, 2_000)).toList();

        assertThat(results).extracting(Simulation.Result::violation).containsOnlyNulls();
        assertThat(results).anyMatch(result -> result.coverage().rules().containsKey("OWN_FENCE"));
    }

    @Test
    void aNodeThatIgnoresItsFenceIsFound() {
        assertThat(runs(Mutation.OWN_FENCE_IGNORED.parts(), 100)
                        .map(Simulation.Result::violation)
                        .filter(Objects::nonNull)
                        .map(Violation::invariant)
                        .findFirst())
                .contains("FalseFenceIsShort");
    }

    private static Stream<Simulation.Result> runs(Parts parts, long seeds) {
        return LongStream.range(FIRST_SEED, FIRST_SEED + seeds)
                .mapToObj(seed ->
                        new Simulation.Order(seed, 3, FAULTS, parts, Set.of(), Simulation.Fencing.POWER_THAT_MAY_LIE))
                .map(order -> Simulation.run(order, Story.untold()));
    }
}
