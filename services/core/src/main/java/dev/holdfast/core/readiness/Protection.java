package dev.holdfast.core.readiness;

import dev.holdfast.core.node.Majority;
import dev.holdfast.core.readiness.FailoverForecast.Gap;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whether a running guest would start again after the loss of its node. For people: beside the gaps, it names the cases
 * that are no trouble of their own.
 *
 * @param says a sentence without capital and full stop
 */
public record Protection(boolean isReady, String says) {

    /** Of each guest that is wanted and runs on a live node, by name. */
    public static Map<String, Protection> of(ClusterState state) {
        Map<String, Protection> all = new TreeMap<>();
        for (GuestState guest : state.guests().values()) {
            if (guest.isWanted()
                    && guest.phase() instanceof GuestPhase.Running running
                    && state.node(running.runner().node()).isLive()) {
                all.put(guest.name(), withoutGap(state, guest, running.runner().node()));
            }
        }
        for (Gap gap : FailoverForecast.of(state)) {
            all.replace(gap.guest(), new Protection(false, gap.says()));
        }
        return all;
    }

    private static Protection withoutGap(ClusterState state, GuestState guest, String node) {
        List<String> others = state.settings().nodes().stream()
                .filter(other -> !other.equals(node) && guest.allows(other))
                .toList();
        int votes = state.liveVoters() - (state.isVoter(node) ? 1 : 0);
        if (state.isAlone()) {
            return new Protection(false, "nothing can fail over, because the cluster has one voter");
        }
        if (others.isEmpty()) {
            return new Protection(false, "it is allowed on " + node + " only");
        }
        if (!Majority.reached(votes, state.settings().voters().size())) {
            return new Protection(false, "if " + node + " fails, the quorum is lost");
        }
        if (others.stream().noneMatch(guest.replicas()::containsKey)) {
            return new Protection(false, "its first replica is not complete yet");
        }
        return NodeChecks.areOn(state)
                ? new Protection(true, "if " + node + " fails, another node can start it")
                : new Protection(false, "no node has reported a readiness check yet");
    }
}
