package dev.holdfast.operations.fence;

import dev.holdfast.core.fence.AgentFamily;
import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.fence.LevelRow;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One {@code fence check}: tells the readings that it brought from those that were there before.
 *
 * @param before the state when it was asked for
 * @param nodes the nodes whose levels are read
 */
record CheckRound(ClusterState before, List<String> nodes) {

    /** For the order and the answers to pass the log. */
    private static final Duration TRAVEL = Duration.ofSeconds(15);

    /** A reading of a level runs its agent once for each outlet, and asks a BMC for its name. */
    public Duration longest() {
        return nodes.stream()
                .flatMap(node -> before.settings().fencing().levelsOf(node).stream())
                .map(level ->
                        level.timeout().multipliedBy(LevelSteps.outlets(level).size() + 1L))
                .reduce(TRAVEL, Duration::plus);
    }

    /** The live nodes whose answer is still missing. */
    public Set<String> awaited(ClusterState now) {
        Set<String> awaited = new TreeSet<>();
        for (LevelRow row : all(now)) {
            // A node's own word on its BMC may make the level tested.
            now.settings().nodes().stream()
                    .filter(reader -> row.isSet()
                            && (!reader.equals(row.node())
                                    || AgentFamily.isIpmi(row.level().agent())))
                    .filter(reader -> now.node(reader).isLive() && !isNew(row, reader))
                    .forEach(awaited::add);
        }
        return awaited;
    }

    /** With the new readings only. A live node that gave none counts as one that failed. */
    public List<LevelRow> rows(ClusterState now) {
        return all(now).stream()
                .map(row -> row.isSet() ? row.withReadings(fresh(row, now)) : row)
                .toList();
    }

    private Map<String, LevelReading> fresh(LevelRow row, ClusterState now) {
        Map<String, LevelReading> readings = new TreeMap<>();
        for (String reader : now.settings().nodes()) {
            if (isNew(row, reader)) {
                readings.put(reader, row.state().readings().get(reader));
            } else if (now.node(reader).isLive()) {
                String detail = "no reading within " + Span.of(longest()) + "; see its logs/node.log";
                readings.put(reader, new LevelReading(Power.UNKNOWN, null, longest(), detail, null, Duration.ZERO));
            }
        }
        return readings;
    }

    private List<LevelRow> all(ClusterState now) {
        return nodes.stream()
                .flatMap(node -> LevelRow.of(now.settings(), now.node(node)).stream())
                .toList();
    }

    private boolean isNew(LevelRow row, String reader) {
        LevelReading reading = row.state().readings().get(reader);
        return reading != null
                && !reading.equals(before.node(row.node())
                        .fencingOrNone()
                        .level(row.level())
                        .readings()
                        .get(reader));
    }
}
