package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.decide.membership.SettingsRule;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.fencing.file.FencingFile;
import dev.holdfast.operations.fence.FencePrerequisites;
import dev.holdfast.operations.fence.LevelChanges;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.fence.PowerWords;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.NodeHttp;
import dev.holdfast.view.read.StateReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a fencing file on every node, and puts it in force. */
@Command(
        name = "set",
        description = {
            "Say how the power of each node is cut.",
            "Checks the file against the fence agents and secrets of every node, then creates a new version of the settings.",
            "Nothing is switched. A new or changed level is used only once it is tested.",
            "infra/examples/fencing/fencing.yaml explains the fields.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast fence set fencing.yaml --why 'power fencing'",
            "  ./holdfast fence set fencing.yaml --check   only check it",
        })
public final class FenceSet extends FenceVerb {

    /** A node starts the agent to answer, and Python may have to be read from its disk first. */
    private static final Duration ANSWER = Duration.ofSeconds(20);

    @Parameters(paramLabel = "FILE", description = "The fence levels of each node.")
    private Path path;

    @Option(names = "--check", description = "Only check the file, and show what would change.")
    private boolean check;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            ClusterState state = stateOf(new StateReader(access));
            ClusterSettings present = state.settings();
            FencingFile file = FencingFile.read(path, present.nodes());
            if (file.settings().isEmpty()) {
                return refused(file.problems(), ExitCode.USAGE);
            }
            ClusterSettings next = present.nextWithFencing(file.settings().get(), change.who(), change.why());
            List<FencePrerequisites> nodes = equipment(next);
            nodes.forEach(node -> node.agents().forEach(file::check));
            List<String> problems = new ArrayList<>(file.problems());
            nodes.forEach(node -> problems.addAll(lacks(node, state)));
            if (!access.codecs().of(TopicCatalogue.CLUSTER_SETTINGS).carriesAllOf(next)) {
                problems.add(
                        "the cluster still uses the previous release's schemas, which have no power fencing. When all nodes "
                                + "run this release, run './holdfast schemas register' and try again");
            }
            if (!problems.isEmpty()) {
                return refused(problems, file.settings().isEmpty() ? ExitCode.USAGE : ExitCode.FAILED);
            }
            return set(access, state, next);
        }
    }

    private List<FencePrerequisites> equipment(ClusterSettings next) {
        screen().progress("Asking " + String.join(", ", next.nodes()) + " for their fence agents and secrets.");
        ClusterConfig config = config().with(next.nonVoters());
        try (NodeHttp http = new NodeHttp()) {
            List<CompletableFuture<FencePrerequisites>> asked = next.nodes().stream()
                    .map(node -> CompletableFuture.supplyAsync(
                            () -> FencePrerequisites.of(
                                    node, next.fencing(), route -> http.get(config.addressOf(node), route, ANSWER)),
                            Thread::startVirtualThread))
                    .toList();
            return asked.stream().map(CompletableFuture::join).toList();
        }
    }

    /** A node that is down must not keep its own level from being repaired. */
    private List<String> lacks(FencePrerequisites node, ClusterState state) {
        if (node.answers()) {
            return node.lacks();
        }
        if (state.node(node.node()).isLive()) {
            return List.of(
                    node.node() + ": is live, but does not answer on port " + Ports.HTTP + ". Run './holdfast doctor'");
        }
        screen().progress("Warning: " + node.node()
                + " is not live and was not checked. When it is back, run './holdfast fence check'.");
        return List.of();
    }

    private int set(ClusterAccess access, ClusterState state, ClusterSettings next) {
        FencingSettings present = state.settings().fencing();
        List<String> changes = LevelChanges.between(present, next.fencing());
        Operator.Answer answer;
        if (next.fencing().equals(present)) {
            answer = new Operator.Answer(null, "cluster", true, "these settings are in force already");
        } else if (check) {
            String refusal = SettingsRule.refusalOf(state, next);
            answer = new Operator.Answer(
                    null,
                    "cluster",
                    refusal == null,
                    refusal == null ? "would be accepted as version " + next.version() : refusal);
        } else {
            answer = put(access, change, next);
        }
        if (!answer.accepted()) {
            return refused(List.of("refused: " + answer.text()), ExitCode.FAILED);
        }
        List<String> lines = new ArrayList<>(changes);
        lines.addAll(List.of(PowerWords.sentence(next), answer.text()));
        screen().result(
                        String.join("\n", lines),
                        Fields.of("accepted", true)
                                .and("check", check)
                                .and("answer", answer.text())
                                .and("changes", changes));
        if (!check && !changes.isEmpty()) {
            screen().progress("Next: ./holdfast fence check");
        }
        return ExitCode.OK;
    }

    /** Nothing was changed. */
    private int refused(List<String> problems, int exitCode) {
        if (screen().isJson()) {
            screen().result(
                            "",
                            Fields.of("accepted", false)
                                    .and("check", check)
                                    .and("answer", problems.getFirst())
                                    .and("problems", problems));
        } else {
            problems.forEach(screen()::progress);
            screen().progress("holdfast: nothing was changed");
        }
        return exitCode;
    }
}
