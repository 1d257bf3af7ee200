package dev.holdfast.setup.drill;

import dev.holdfast.core.decide.verify.DrillRule;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.drill.DrillReport;
import dev.holdfast.operations.drill.Expected;
import dev.holdfast.operations.drill.Outcome;
import dev.holdfast.operations.drill.Stage;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.fence.PowerWords;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.SettingsReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Plans a drill in which a node loses power, and reports on it. */
public final class FailoverDrill {

    /** Beyond T: for promotion, start and first answer. */
    private static final Duration RECOVERED_WITHIN = Duration.ofMinutes(1);

    private final OperationContext context;
    private final Duration maxLoss;
    private final ClusterState before;
    private final String node;
    private final List<GuestState> hit;
    private final Duration fenced;

    /**
     * Says what will happen, and changes nothing.
     *
     * @param named the node, or a guest that runs on it
     * @param maxLoss how old a replica may be; null for the usual limit
     */
    public FailoverDrill(OperationContext context, String named, Duration maxLoss) {
        this.context = context;
        this.maxLoss = maxLoss;
        this.before = new SettingsReader(context.access()).state();
        this.node = victim(named, context.config().nodes(), before.guests());
        this.hit = before.guestsOn(node);
        this.fenced = before.settings().timing().silenceUntilFenced();
        context.say(node + " will lose power and be fenced about " + Span.of(fenced) + " later (profile "
                + before.settings().timing().profile() + ")" + (hit.isEmpty() ? "; no guest runs there" : ""));
        boolean isCut = !hit.isEmpty() && PowerWords.canBeCut(before.settings(), before.node(node));
        if (isCut) {
            context.say("Power fencing fences it sooner, if a fence device of " + node + " still answers");
        }
        hit.forEach(guest -> context.say(guest.name() + " will be down for " + (isCut ? "up to " : "")
                + Expected.ofPull(context.access(), guest.name(), fenced)
                + ". Data written after its newest replica will be lost"));
    }

    private static String victim(String named, List<String> nodes, Map<String, GuestState> guests) {
        if (nodes.contains(named)) {
            return named;
        }
        if (!guests.containsKey(named)) {
            throw Failure.badInput("--pull " + named + ": no node or guest has this name. Nodes: "
                    + String.join(", ", nodes) + ". Guests: " + String.join(", ", guests.keySet()));
        }
        String home = Stage.home(guests.get(named));
        if (home == null) {
            throw Failure.failed(
                    "--pull " + named + ": the guest does not answer on any node now. Check './holdfast status'");
        }
        return home;
    }

    /** Why the cluster would refuse it; empty if it would not. */
    public List<String> against() {
        return DrillRule.againstPulling(before, before.node(node), maxLoss).stream()
                .map(Reason::text)
                .toList();
    }

    public Plan plan() {
        return Plan.of(new OperatorCommand.DrillNode(node, maxLoss));
    }

    /** @param within how long a guest may take to answer again; null for the usual time */
    public DrillReport run(LocalCluster cluster, Duration within) {
        Instant begun = Instant.now();
        Duration limit = within == null ? fenced.plus(RECOVERED_WITHIN) : within;
        Outcome outcome = new PullDrill(new Stage(context), cluster, maxLoss, limit).run(node);
        hit.forEach(guest -> context.say(guest.name() + " stays on its current node. To move it back, run "
                + "'./holdfast guest switchover " + guest.name() + " --to " + node + "'"));
        return DrillReport.of(context, outcome, before.decisions(), begun, maxLoss);
    }
}
