package dev.holdfast.operations.fence;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.fence.LevelRow;
import dev.holdfast.view.read.NodeHttp;
import dev.holdfast.view.read.SettingsReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Has every node read the fence levels now, without switching anything. */
public record FenceCheck(OperationContext context) {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(400);

    /** The new readings. It is well if every level could be read and none was seen to be wrong. */
    public record Result(ClusterSettings settings, List<LevelRow> rows, List<String> warnings, boolean isWell) {}

    /** @param node whose levels are read; null for all nodes */
    public Result run(String node) {
        SettingsReader reader = new SettingsReader(context.access());
        ClusterState before = reader.state();
        FencingSettings fencing = PowerSwitching.fencingOf(before);
        CheckRound round =
                new CheckRound(before, node == null ? before.settings().nodes() : List.of(node));
        List<String> withLevels = round.nodes().stream()
                .filter(each -> !fencing.levelsOf(each).isEmpty())
                .toList();
        withLevels.forEach(each ->
                context.operator().ask(new OperatorCommand.CheckFencing(each)).orRefused());
        ClusterState now = await(round, reader);
        List<LevelRow> rows = round.rows(now);
        List<String> warnings = new ArrayList<>();
        for (LevelRow row : rows) {
            for (String failure : row.failures()) {
                warnings.add(row.level().name() + " of " + row.node() + " cannot be read by " + failure);
            }
        }
        warnings.addAll(NearMisses.warnings(
                scrapes(now), withLevels, fencing.patienceFor(now.settings().timing())));
        return new Result(now.settings(), rows, warnings, rows.stream().noneMatch(row -> isWrong(row, now)));
    }

    private ClusterState await(CheckRound round, SettingsReader reader) {
        long end = System.nanoTime() + round.longest().toNanos();
        Set<String> said = Set.of();
        while (true) {
            ClusterState now = reader.state();
            Set<String> awaited = round.awaited(now);
            if (awaited.isEmpty() || System.nanoTime() > end) {
                return now;
            }
            if (!awaited.equals(said)) {
                context.say("Waiting for the readings of " + String.join(", ", awaited) + ".");
                said = awaited;
            }
            Waiting.pause(BETWEEN_LOOKS);
        }
    }

    private static boolean isWrong(LevelRow row, ClusterState now) {
        boolean isOffButLive = now.node(row.node()).isLive()
                && row.readings().values().stream().anyMatch(reading -> reading.power() == Power.OFF);
        return row.isSet()
                && (!row.failures().isEmpty()
                        || isOffButLive
                        || !row.state().isTested() && row.state().needsTest());
    }

    private List<String> scrapes(ClusterState state) {
        ClusterConfig config = context.config().with(state.settings().nonVoters());
        try (NodeHttp http = new NodeHttp()) {
            return state.settings().voters().stream()
                    .filter(voter -> state.node(voter).isLive())
                    .flatMap(voter -> http.get(config.addressOf(voter), "/metrics").stream())
                    .map(NodeHttp.Answer::text)
                    .toList();
        }
    }
}
