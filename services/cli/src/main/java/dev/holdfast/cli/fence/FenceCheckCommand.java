package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.fence.CheckRound;
import dev.holdfast.operations.fence.NearMisses;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.fence.LevelLines;
import dev.holdfast.view.fence.LevelRow;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.NodeHttp;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Has every node read every level now. */
@Command(
        name = "check",
        description = {
            "Have every node read the fence levels now, without switching anything.",
            "Exits with 1 if a node cannot read a level, or a level was seen to be wrong. A level that only lacks its test is no failure.",
            "Warns if a node came back from a silence of over half of patience.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast fence check",
            "  ./holdfast fence check a",
        })
public final class FenceCheckCommand extends FenceVerb {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(400);

    @Parameters(arity = "0..1", paramLabel = "NODE", description = "Only the levels of this node.")
    private String node;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        if (node != null) {
            knownNode(node);
        }
        try (ClusterAccess access = access()) {
            StateReader reader = new StateReader(access);
            ClusterState before = stateOf(reader);
            FencingSettings fencing = fencingOf(before);
            CheckRound round =
                    new CheckRound(before, node == null ? before.settings().nodes() : List.of(node));
            List<String> withLevels = round.nodes().stream()
                    .filter(each -> !fencing.levelsOf(each).isEmpty())
                    .toList();
            for (String each : withLevels) {
                Operator.Answer answer = change.operator(access).ask(new OperatorCommand.CheckFencing(each));
                if (!answer.accepted()) {
                    return Change.show(screen(), answer);
                }
            }
            ClusterState now = await(round, reader);
            List<LevelRow> rows = round.rows(now);
            screen().list(LevelLines.listing(now.settings(), Instant.now()), rows);
            rows.forEach(row -> row.failures()
                    .forEach(failure -> screen().progress(
                                    row.level().name() + " of " + row.node() + " cannot be read by " + failure)));
            NearMisses.warnings(
                            scrapes(now),
                            withLevels,
                            fencing.patienceFor(now.settings().timing()))
                    .forEach(screen()::progress);
            return rows.stream().anyMatch(row -> isWrong(row, now)) ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    private ClusterState await(CheckRound round, StateReader reader) {
        long end = System.nanoTime() + round.longest().toNanos();
        Set<String> said = Set.of();
        while (true) {
            ClusterState now = stateOf(reader);
            Set<String> awaited = round.awaited(now);
            if (awaited.isEmpty() || System.nanoTime() > end) {
                return now;
            }
            if (!awaited.equals(said)) {
                screen().progress("Waiting for the readings of " + String.join(", ", awaited) + ".");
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
        ClusterConfig config = config().with(state.settings().nonVoters());
        try (NodeHttp http = new NodeHttp()) {
            return state.settings().voters().stream()
                    .filter(voter -> state.node(voter).isLive())
                    .flatMap(voter -> http.get(config.addressOf(voter), "/metrics").stream())
                    .map(NodeHttp.Answer::text)
                    .toList();
        }
    }
}
