package dev.holdfast.core.decide.plan;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fold.PlanFold;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.plan.GuestPlan;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import java.util.List;
import java.util.regex.Pattern;

/** Takes what a node says of its host. */
public final class HostReports {

    private static final Pattern ADDRESS = Pattern.compile("[0-9a-fA-F.:]{2,45}");

    private HostReports() {}

    public static void take(Turn turn, HostReport report) {
        NodeState node = turn.state().node(report.node());
        if (!turn.state().isNode(report.node()) || !node.isActing(report.incarnation())) {
            return;
        }
        record(turn, node, report);
        for (GuestState guest : turn.state().guestsOn(node.name())) {
            Usage used = report.usage().get(guest.name());
            if (used != null && !used.equals(guest.plan().usage()) && !guest.isPassiveOn(node.name())) {
                turn.observe(state -> PlanFold.measured(state, guest, used));
            }
            takeAddresses(turn, guest.name(), report);
        }
        RebootRules.onReport(turn, report);
    }

    private static void takeAddresses(Turn turn, String name, HostReport report) {
        GuestState guest = turn.state().guests().get(name);
        List<String> addresses = report.addresses().getOrDefault(name, List.of()).stream()
                .filter(ADDRESS.asMatchPredicate())
                .limit(GuestPlan.MOST_ADDRESSES)
                .toList();
        if (!addresses.equals(guest.plan().addresses()) && !guest.isPassiveOn(report.node())) {
            turn.observe(state -> PlanFold.addressed(state, guest, addresses));
        }
    }

    private static void record(Turn turn, NodeState node, HostReport report) {
        ClusterState state = turn.state();
        HostState before = state.plans().hosts().get(node.name());
        UpsStatus ups = judged(state, node, report);
        boolean isNews = ups != state.plans().ups(node);
        String problem = report.facts().problem() == null
                ? null
                : StoredText.masked(report.facts().problem());
        List<IsoImage> isos = report.facts().isos().stream()
                .filter(IsoImage::isWellFormed)
                .limit(IsoImage.MOST)
                .toList();
        HostState now = new HostState(
                node.incarnation().boot(),
                report.facts()
                        .with(HostFacts::ups, ups)
                        .with(HostFacts::problem, problem)
                        .with(HostFacts::isos, isos),
                isNews || before == null ? state.clock().now() : before.since(),
                before != null && before.drained());
        if (!now.equals(before)) {
            turn.decide(
                    Rule.OWN_REPORT,
                    isNews
                            ? Reason.of("ups-changed", "the UPS of %s %s", node.name(), ups.says())
                            : Reason.of("host-reported", "%s reports what its host has and allows", node.name()),
                    text -> new PlanEvent.HostChanged(node.name(), now, text));
        }
    }

    /** A battery stays low, although it lasts longer once the guests have stopped. */
    private static UpsStatus judged(ClusterState state, NodeState node, HostReport report) {
        boolean isShort = report.facts().ups() == UpsStatus.BATTERY
                && (state.plans().ups(node) == UpsStatus.LOW
                        || report.runtime() != null && report.runtime().compareTo(UpsRules.needed(state)) <= 0);
        return isShort ? UpsStatus.LOW : report.facts().ups();
    }
}
