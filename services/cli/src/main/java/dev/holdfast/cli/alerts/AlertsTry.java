package dev.holdfast.cli.alerts;

import dev.holdfast.core.alert.AlertDelivery;
import dev.holdfast.core.event.AttentionEvent.AlertAnswered;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Has nodes send a test message, one after the other. */
@Command(
        name = "test",
        description = {
            "Have each live node send a test message to its receivers.",
            "It also works while alerts are off or silenced. The exit code is 1 if a receiver did not take a message.",
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./holdfast alerts test", "  ./holdfast alerts test --node b"})
final class AlertsTry extends AlertsVerb {

    /** The log itself gives up a node that does not report. */
    private static final Duration PATIENCE = AlertDelivery.REPORT_WITHIN.plusSeconds(15);

    private static final Duration POLL = Duration.ofMillis(200);

    @Option(names = "--node", paramLabel = "NODE", description = "Only this node.")
    private String only;

    private record Result(boolean sent, String detail) {}

    @Override
    public Integer call() {
        if (only != null) {
            knownNode(only);
        }
        boolean allSent = true;
        try (ClusterAccess access = access();
                Timeline events = Timeline.following(access, 0)) {
            for (String node : only != null ? List.of(only) : liveNodes(state(access))) {
                screen().progress("Node " + node + " sends a test message. This takes up to 30 s ...");
                Result result = test(access, events, node);
                screen().result(
                                node + ": " + (result.sent() ? "ok: " : "FAILED: ") + result.detail(),
                                Fields.of("node", node)
                                        .and("sent", result.sent())
                                        .and("detail", result.detail()));
                allSent &= result.sent();
            }
        }
        return allSent ? ExitCode.OK : ExitCode.FAILED;
    }

    private List<String> liveNodes(ClusterState state) {
        List<String> live = new ArrayList<>();
        for (String node : state.nodes().keySet()) {
            if (state.node(node).isLive()) {
                live.add(node);
            } else {
                screen().progress("Node " + node + " is not live, so it is not tested.");
            }
        }
        if (live.isEmpty()) {
            throw Failure.noAnswer("no node is live. Run './holdfast status'");
        }
        return live;
    }

    private Result test(ClusterAccess access, Timeline events, String node) {
        Operator.Answer answer = ask(access, new OperatorCommand.TestAlert(node));
        if (!answer.accepted()) {
            return new Result(false, answer.text());
        }
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < end) {
            for (Occurrence occurrence : events.poll(POLL)) {
                if (occurrence instanceof Occurrence.Decided decided
                        && decided.decision().event() instanceof AlertAnswered(var result)
                        && answer.id().equals(result.commandId())) {
                    return new Result(result.sent(), result.detail());
                }
            }
        }
        return new Result(false, "no result within " + PATIENCE.toSeconds() + " s. Run './holdfast status'");
    }
}
