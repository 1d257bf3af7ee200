package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.readiness.FailoverForecast;
import dev.holdfast.core.readiness.FailoverForecast.Gap;
import dev.holdfast.core.readiness.Needs;
import dev.holdfast.core.readiness.NodeChecks;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Warns when a new or changed guest leaves itself, or another guest, without a node to fail over to. */
public final class FailoverWarning {

    /** Nodes report within a fraction of a second. What comes later, status shows. */
    private static final Duration CHECKED_WITHIN = Duration.ofSeconds(3);

    private static final Duration AGAIN = Duration.ofMillis(100);
    private static final int MOST = 10;

    private FailoverWarning() {}

    /** Declares the guest, and warns of what that has changed. */
    static Operator.Answer declare(OperationContext context, GuestSpec spec, Supplier<Operator.Answer> declaration) {
        StateReader reader = new StateReader(context.access());
        ClusterState before = reader.stateOrEmpty();
        Operator.Answer answer = declaration.get();
        Consumer<String> warn = sentence -> context.say("warning: " + PlainText.line(sentence));
        try {
            if (answer.accepted()) {
                of(before, checked(before, spec, reader::stateOrEmpty), spec.name())
                        .forEach(warn);
            }
        } catch (Failure unread) {
            warn.accept("cannot tell whether each guest can still fail over: " + unread.getMessage());
        }
        return answer;
    }

    /** The state once the nodes have checked what the guest needs now, or the time is over. */
    private static ClusterState checked(ClusterState before, GuestSpec spec, Supplier<ClusterState> reader) {
        GuestState known = before.guests().get(spec.name());
        List<NodeState> awaited = before.nodes().values().stream()
                .filter(node -> node.isLive()
                        && NodeChecks.isCurrent(node)
                        && spec.allows(node.name())
                        && !before.isGuestless(node.name()))
                .filter(node -> Needs.areNew(known != null && known.allows(node.name()) ? known.spec() : null, spec))
                .toList();
        long deadline = System.nanoTime() + CHECKED_WITHIN.toNanos();
        ClusterState after = reader.get();
        try {
            while (lacksReport(awaited, after) && System.nanoTime() - deadline < 0) {
                Thread.sleep(AGAIN);
                after = reader.get();
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
        return after;
    }

    private static boolean lacksReport(List<NodeState> awaited, ClusterState state) {
        return awaited.stream()
                .anyMatch(
                        node -> node.readiness().equals(state.node(node.name()).readiness()));
    }

    /** The gap of the guest itself, and those that other guests did not have before. */
    static List<String> of(ClusterState before, ClusterState after, String guest) {
        Set<String> known = FailoverForecast.of(before).stream().map(Gap::guest).collect(Collectors.toSet());
        List<String> warnings = new ArrayList<>();
        if (before.guests().containsKey(guest)
                && allowed(before, guest).size() > 1
                && allowed(after, guest).size() == 1) {
            warnings.add(
                    guest + " is now allowed on " + allowed(after, guest).getFirst() + " only, so it cannot fail over");
        }
        List<Gap> gaps = FailoverForecast.of(after).stream()
                .filter(gap -> gap.guest().equals(guest) || !known.contains(gap.guest()))
                .toList();
        gaps.stream().limit(MOST).map(Gap::says).forEach(warnings::add);
        if (gaps.size() > MOST) {
            warnings.add((gaps.size() - MOST) + " more guests are unprotected; 'doctor' names them");
        }
        return warnings;
    }

    private static List<String> allowed(ClusterState state, String guest) {
        GuestState known = state.guests().get(guest);
        return known == null
                ? List.of()
                : state.settings().nodes().stream().filter(known::allows).toList();
    }
}
