package dev.holdfast.operations.alerts;

import dev.holdfast.core.alert.AlertDelivery;
import dev.holdfast.core.event.AttentionEvent.AlertAnswered;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Turns alerts on and off, holds them back, and has nodes send test messages. */
public record AlertRequests(OperationContext context) {

    /** The log itself gives up a node that does not report. */
    private static final Duration PATIENCE = AlertDelivery.REPORT_WITHIN.plusSeconds(15);

    private static final Duration POLL = Duration.ofMillis(200);

    /** Whether the receivers took the test message of that node. */
    public record TestResult(String node, boolean sent, String detail) {}

    /** @throws Failure if nothing has been decided yet */
    public static PresentState present(ClusterAccess access) {
        return new StateReader(access)
                .read()
                .orElseThrow(() -> Failure.noAnswer("the cluster has made no decisions yet. Try again in a moment"));
    }

    /** @throws Failure if the schemas in force know no alerts, or there is no answer */
    public Operator.Answer ask(OperatorCommand.AttentionRequest request) {
        if (!context.operator().canAsk(request)) {
            throw Failure.failed("the cluster still uses the previous release's schemas, which have no alerts. When all"
                    + " nodes run this release, run './holdfast schemas register' and repeat this command");
        }
        return context.operator().ask(request);
    }

    /** @param settle how long a trouble must be gone before it is over; null for as long as before */
    public Operator.Answer enable(Duration settle) {
        Duration wanted = settle != null
                ? settle
                : present(context.access()).state().attention().settle();
        return ask(new OperatorCommand.EnableAlerts(wanted));
    }

    /**
     * Tests one node after the other, and returns whether all messages were sent.
     *
     * @param only null for every live node
     */
    public boolean test(String only, Consumer<TestResult> results) {
        boolean allSent = true;
        try (Timeline events = Timeline.following(context.access(), 0)) {
            for (String node : only != null
                    ? List.of(only)
                    : liveNodes(present(context.access()).state())) {
                context.say("Node " + node + " sends a test message. This takes up to 30 s ...");
                TestResult result = test(events, node);
                results.accept(result);
                allSent &= result.sent();
            }
        }
        return allSent;
    }

    private List<String> liveNodes(ClusterState state) {
        List<String> live = new ArrayList<>();
        for (String node : state.nodes().keySet()) {
            if (state.node(node).isLive()) {
                live.add(node);
            } else {
                context.say("Node " + node + " is not live, so it is not tested.");
            }
        }
        if (live.isEmpty()) {
            throw Failure.noAnswer("no node is live. Run './holdfast status'");
        }
        return live;
    }

    private TestResult test(Timeline events, String node) {
        Operator.Answer answer = ask(new OperatorCommand.TestAlert(node));
        if (!answer.accepted()) {
            return new TestResult(node, false, answer.text());
        }
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < end) {
            for (Occurrence occurrence : events.poll(POLL)) {
                if (occurrence instanceof Occurrence.Decided decided
                        && decided.decision().event() instanceof AlertAnswered(var result)
                        && answer.id().equals(result.commandId())) {
                    return new TestResult(node, result.sent(), result.detail());
                }
            }
        }
        return new TestResult(node, false, "no result within " + PATIENCE.toSeconds() + " s. Run './holdfast status'");
    }
}
