package dev.holdfast.operations.fence;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.decide.membership.SettingsRule;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.fencing.file.FencingFile;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.settings.SettingsRollout;
import dev.holdfast.view.read.NodeHttp;
import dev.holdfast.view.read.SettingsReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Puts a fencing file in force after a check on every node, or turns power fencing off. */
public record FencingChange(OperationContext context) {

    /** A node starts the agent to answer, and Python may have to be read from its disk first. */
    private static final Duration ANSWER = Duration.ofSeconds(20);

    /** What came of a fencing file. */
    public sealed interface Result {}

    /** The settings are in force, or would be. */
    public record Accepted(ClusterSettings settings, List<String> changes, String answer) implements Result {}

    /** Nothing was changed. */
    public record Refused(List<String> problems, boolean isFileInvalid) implements Result {}

    /** @param check only find out whether it would be accepted */
    public Result set(Path path, boolean check) {
        ClusterState state = new SettingsReader(context.access()).state();
        ClusterSettings present = state.settings();
        FencingFile file = FencingFile.read(path, present.nodes());
        if (file.settings().isEmpty()) {
            return new Refused(file.problems(), true);
        }
        ClusterSettings next = present.nextWithFencing(file.settings().get(), context.who(), context.why());
        List<FencePrerequisites> nodes = equipment(next);
        nodes.forEach(node -> node.agents().forEach(file::check));
        List<String> problems = new ArrayList<>(file.problems());
        nodes.forEach(node -> problems.addAll(lacks(node, state)));
        if (!context.operator().canSet(next)) {
            problems.add("the cluster still uses the previous release's schemas, which have no power fencing. "
                    + "When all nodes run this release, run './holdfast schemas register' and try again");
        }
        if (!problems.isEmpty()) {
            return new Refused(problems, file.settings().isEmpty());
        }
        Operator.Answer answer = answer(state, next, check);
        return answer.accepted()
                ? new Accepted(next, LevelChanges.between(present.fencing(), next.fencing()), answer.text())
                : new Refused(List.of("refused: " + answer.text()), false);
    }

    public Operator.Answer unset() {
        ClusterSettings present = new SettingsReader(context.access()).inForce();
        return present.fencing() == null
                ? unasked(true, "power fencing is off already")
                : put(present.nextWithFencing(null, context.who(), context.why()));
    }

    private List<FencePrerequisites> equipment(ClusterSettings next) {
        context.say("Asking " + String.join(", ", next.nodes()) + " for their fence agents and secrets.");
        ClusterConfig config = context.config().with(next.nonVoters());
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
        context.say("Warning: " + node.node()
                + " is not live and was not checked. When it is back, run './holdfast fence check'.");
        return List.of();
    }

    private Operator.Answer answer(ClusterState state, ClusterSettings next, boolean check) {
        if (next.fencing().equals(state.settings().fencing())) {
            return unasked(true, "these settings are in force already");
        }
        if (!check) {
            return put(next);
        }
        String refusal = Reason.textOf(SettingsRule.refusalOf(state, next));
        return unasked(refusal == null, refusal == null ? "would be accepted as version " + next.version() : refusal);
    }

    private static Operator.Answer unasked(boolean accepted, String text) {
        return new Operator.Answer(null, "cluster", accepted, text);
    }

    /** Asks for the settings, and waits until every live node runs them. */
    private Operator.Answer put(ClusterSettings next) {
        Operator.Answer answer = context.operator().change(next);
        if (answer.accepted()) {
            context.say("Waiting for the nodes to run version " + next.version() + " of the settings.");
            List<String> behind = SettingsRollout.await(context, next.version());
            if (!behind.isEmpty()) {
                context.say("Not yet on: " + String.join(", ", behind));
            }
        }
        return answer;
    }
}
