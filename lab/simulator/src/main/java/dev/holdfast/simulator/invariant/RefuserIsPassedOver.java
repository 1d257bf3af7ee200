package dev.holdfast.simulator.invariant;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A start is not ordered again and again on a node that cannot make it, while another node could and has the same data. */
public final class RefuserIsPassedOver extends Invariant {

    /** Per guest, the nodes that could not start it since it last ran. */
    private final Map<String, Set<String>> refusers = new HashMap<>();

    @Override
    public String sentence() {
        return "a node that cannot start a guest is not promoted again while an untried node holds as new a replica";
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        switch (decision.event()) {
            case SupervisionEvent.NodePassedOver passed ->
                refusers.computeIfAbsent(passed.guest(), _ -> new HashSet<>()).add(passed.node());
            // After these the node may be able to, or a person has seen to it.
            case GuestEvent.StartConfirmed _,
                    GuestEvent.GuestRequested _,
                    GuestEvent.ErrorCleared _,
                    GuestEvent.GuestRemoved _,
                    SupervisionEvent.ReadinessChanged _,
                    SupervisionEvent.RestartsForgotten _ ->
                refusers.remove(decision.event().entity());
            case NodeEvent.NodeReplaced _, ClusterEvent.SettingsApplied _ -> refusers.clear();
            case GuestEvent.PromoteReplica promote -> judge(promote, before, after);
            default -> {}
        }
    }

    private void judge(GuestEvent.PromoteReplica promote, ClusterState before, ClusterState state) {
        Set<String> refused = refusers.getOrDefault(promote.guest(), Set.of());
        GuestState guest = state.guests().get(promote.guest());
        if (!refused.contains(promote.node()) || guest == null || guest.move() != null || promote.mirror() != null) {
            return;
        }
        guest.replicas().forEach((node, replica) -> {
            boolean couldStart = state.isNode(node)
                    && state.node(node).takesGuests()
                    && rulesAllow(new PlacementModel(before), guest, node)
                    && rulesAllow(new PlacementModel(state), guest, node)
                    && !refused.contains(node)
                    && !guest.isDamagedOn(node)
                    && !guest.supervised().passedOver().contains(node)
                    && replica.isAtLeast(promote.minimum());
            require(!couldStart, promote.summary() + ", although it refused and " + node + " holds " + replica);
        });
    }

    private static boolean rulesAllow(PlacementModel model, GuestState guest, String node) {
        return !model.hasStrictRule(guest)
                || model.takes(guest, node)
                        && !model.isReserved(guest, node)
                        && Set.of(node).containsAll(model.partnerNodes(guest))
                        && (!model.hasLiveVolume(guest) || model.takesGroup(guest, node));
    }
}
