package dev.holdfast.core.mirror;

import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * What a node knows when it looks at the mirror of one run.
 *
 * @param guest as this node has read it on the log, however old; null for not at all
 * @param link of {@link MirrorState#presentLink}
 * @param next of {@link MirrorState#nextLink}
 * @param held the links that the mirror process has for this run, whichever process of the service has made them
 */
public record MirrorFacts(
        GuestState guest,
        Others others,
        Here here,
        Machine machine,
        Volume volume,
        LinkStatus link,
        LinkStatus next,
        List<MirrorState.Link> held,
        Handover handover) {
    /**
     * The rest of the cluster, as the log shows it.
     *
     * @param replicated the nodes that have confirmed a snapshot of this run
     * @param failing the nodes to which the last transfer has failed
     */
    public record Others(
            Collection<NodeState> nodes, Collection<GuestState> guests, Set<String> replicated, Set<String> failing) {}

    /**
     * This node's process.
     *
     * @param isLogSilent whether its heartbeats are not acknowledged, so that no report would be recorded either
     * @param isRestarting whether it is about to end while its guests run on
     */
    public record Here(boolean isLogSilent, boolean isRestarting) {

        public static final Here AT_WORK = new Here(false, false);
    }

    /**
     * The run's QEMU.
     *
     * @param canMirror false until it listens, and for ever if an earlier release started it
     * @param mayBeAttached whether it may send writes to the relay, if only by the doing of an earlier process
     * @param disksChange whether a disk was added or has to grow; QEMU cannot resize one that is attached
     * @param isRecovered whether {@link MirrorAction.Recover} has succeeded
     */
    public record Machine(boolean canMirror, boolean mayBeAttached, boolean disksChange, boolean isRecovered) {}

    /** Whether the node can read and write the live volume. That takes some work to find out, so it is asked for. */
    public enum Volume {
        UNCHECKED,
        SOUND,
        UNSOUND
    }

    /**
     * One link.
     *
     * @param failure null while it works
     * @param isLeaving whether the other node is about to stop
     * @param base the newest snapshot there, if the other node has its cut too (rule M3); else null
     * @param logBytes what a failover would replay; 0 while a newer snapshot is on its way
     * @param snapshot the last one that was asked for since the link was made
     */
    public record LinkStatus(String failure, boolean isLeaving, Snapshot base, long logBytes, Delivery snapshot) {
        public static LinkStatus failed(String why) {
            return new LinkStatus(why, false, null, 0, Delivery.NOT_ASKED);
        }
    }

    /**
     * The run's part in a live migration. The three notes outlast the process.
     *
     * @param isHandedOver whether the run has noted that it handed its machine over
     * @param hasArrived whether it has noted that its source did
     * @param isLoaded whether it has noted that it has all of its source's memory
     */
    public record Handover(Role role, boolean isHandedOver, boolean hasArrived, boolean isLoaded) {}

    /** What this process does for a live migration of the run. */
    public enum Role {
        NONE,
        /** As its source, it waits for a mirror on the target. */
        NEEDS_MIRROR,
        DEPARTING,
        ARRIVING
    }

    public MirrorFacts with(Volume checked) {
        return new MirrorFacts(guest, others, here, machine, checked, link, next, held, handover);
    }
}
