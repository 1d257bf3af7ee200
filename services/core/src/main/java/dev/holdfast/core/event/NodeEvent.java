package dev.holdfast.core.event;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.NodeReadiness;
import dev.holdfast.core.node.PoolStanding;
import dev.holdfast.core.node.PoolVerdict;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.reason.PlainReason;

/** A decision about a node. */
public sealed interface NodeEvent extends Event
        permits NodeEvent.NodeJoined, NodeEvent.NodeLapsed, NodeEvent.NodeSuspected, NodeEvent.ImpersonationRejected,
                NodeEvent.SuspicionCleared, NodeEvent.NodeFenced, NodeEvent.NodeDraining, NodeEvent.MaintenanceBegun,
                NodeEvent.MaintenanceEnded, NodeEvent.NodeShuttingDown, NodeEvent.PoolChanged, NodeEvent.NodeReplaced,
                NodeEvent.BeatRefused, NodeEvent.NodeChecked, NodeEvent.PromisesEnded, NodeEvent.PromisesRestored,
                NodeEvent.StabilityChanged, FenceEvent, RoleEvent, WatchdogEvent {

    String node();

    @Override
    default String entity() {
        return node();
    }

    /**
     * The first beat of a new incarnation was accepted; all older ones are dead for ever.
     *
     * @param previous the incarnation before; null if there was none on this log
     * @param beat that first beat
     * @param offset its offset on the log
     */
    record NodeJoined(String node, Incarnation incarnation, Incarnation previous, Heartbeat beat, long offset)
            implements NodeEvent {
        @Override
        public String summary() {
            return node + " joined as " + incarnation + (previous == null ? "" : ", succeeding " + previous);
        }
    }

    /** The incarnation filed that its lease ended. */
    record NodeLapsed(String node, Incarnation incarnation, Lapsed.Reason reason, String detail) implements NodeEvent {
        @Override
        public String summary() {
            return node + "/" + incarnation + (reason == Lapsed.Reason.STOPPED ? " stopped: " : " lapsed: ") + detail;
        }
    }

    /** Silent on a moving log. */
    record NodeSuspected(String node, Incarnation incarnation, long lastOffset) implements NodeEvent {
        @Override
        public String summary() {
            return node + "/" + incarnation + " suspected: no heartbeat since offset " + lastOffset;
        }
    }

    /**
     * Somebody wrote in the node's name who does not have its key. The record is on dead.letters and changed nothing.
     *
     * @param node in whose name it was written
     * @param topic where it stands
     * @param offset where it stands
     */
    record ImpersonationRejected(String node, String topic, long offset, String reason) implements NodeEvent {
        @Override
        public String summary() {
            return topic + "@" + offset + " rejected, it only claims to be from node " + node + ": " + reason;
        }
    }

    /** A suspected node beat again. */
    record SuspicionCleared(String node, Incarnation incarnation) implements NodeEvent {
        @Override
        public String summary() {
            return node + "/" + incarnation + " sends heartbeats again";
        }
    }

    /** The reason for the end of its promises has passed while its guard still asks. */
    record PromisesRestored(String node, Incarnation incarnation) implements NodeEvent {

        @Override
        public String summary() {
            return node + "/" + incarnation + " gets promises again: its fence would no longer help";
        }
    }

    /** The node's process crashes again and again, so that its guests leave, or that is over. */
    record StabilityChanged(String node, boolean unstable, String reason) implements NodeEvent {

        @Override
        public String summary() {
            return node + (unstable ? " gives its guests away: " : " takes guests again: ") + reason;
        }
    }

    /**
     * The other guards promise this node nothing more, so its guests end and it is fenced, unless it beats again.
     *
     * @param byHand whether a person has asked for it; then only a heartbeat takes it back
     */
    record PromisesEnded(String node, Incarnation incarnation, String reason, boolean byHand) implements NodeEvent {
        @Override
        public String summary() {
            return node + "/" + incarnation + " gets no more promises: " + reason + "; its guests end within a lease, and it is fenced";
        }
    }

    /** Proven unable to run anything. */
    record NodeFenced(String node, Incarnation incarnation, String proof) implements NodeEvent {

        /** Whether that incarnation of that node has to end, should it live all the same. */
        public boolean ends(String who, Incarnation living) {
            return node.equals(who) && !living.isNewerThan(incarnation);
        }

        /** Goes into the state and into {@code GuestRecovered.fence}. It has no code, so replay compares it: never reword it. */
        public String storedText() {
            return node + "/" + incarnation + " fenced: " + proof;
        }

        @Override
        public String summary() {
            return node + "/" + incarnation + " fenced: " + PlainReason.of(proof);
        }
    }

    /** The node gives its guests away and takes none. */
    record NodeDraining(String node, Incarnation incarnation) implements NodeEvent {
        @Override
        public String summary() {
            return node + "/" + incarnation + " is being drained";
        }
    }

    /** The node gives its guests away and takes none until maintenance ends, also in its next incarnations. */
    record MaintenanceBegun(String node) implements NodeEvent {
        @Override
        public String summary() {
            return node + " is in maintenance";
        }
    }

    /** The node takes guests again. */
    record MaintenanceEnded(String node) implements NodeEvent {
        @Override
        public String summary() {
            return node + "'s maintenance is over";
        }
    }

    /**
     * The node is about to be stopped in an orderly way, and takes no guest.
     *
     * @param policy what becomes of its guests; never CONDITIONAL
     */
    record NodeShuttingDown(String node, Incarnation incarnation, ShutdownPolicy policy) implements NodeEvent {
        @Override
        public String summary() {
            return node + "/" + incarnation + " is being shut down: "
                    + policy.name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /**
     * The pool of the node's volumes means something else for guests than before, or means the same for another reason.
     *
     * @param from what it meant until now; null before anything was known of it
     * @param verdict what it means from now on, and why; null if the node has no pool any more
     */
    record PoolChanged(String node, Incarnation incarnation, PoolStanding from, PoolVerdict verdict)
            implements NodeEvent {

        /** What it means from now on; null if the node has no pool any more. */
        public PoolStanding to() {
            return verdict == null ? null : verdict.standing();
        }

        @Override
        public String summary() {
            return verdict == null
                    ? node + " no longer has a pool"
                    : node + "'s " + verdict.says() + "; " + consequence();
        }

        private String consequence() {
            return switch (verdict.standing()) {
                case FIT, WARNS -> from != null && !from.takesGuests()
                        ? "the node takes guests again"
                        : "guests may run there";
                case UNREADABLE -> "its guests stay, but it takes no new guests";
                case FULL, FAULTED -> "it takes no new guests; its guests move away if policy allows and a node can take them";
            };
        }
    }

    /**
     * The machine of a fenced node is gone for good and another one takes its place, which holds nothing: its copies
     * and what it promised are forgotten with it.
     *
     * @param incarnation the last life of the machine that is gone
     * @param machine id of the one that is the node from now on
     * @param boot its first boot counter
     */
    record NodeReplaced(String node, Incarnation incarnation, String machine, long boot) implements NodeEvent {
        @Override
        public String summary() {
            return node + "/" + incarnation + " is replaced by machine " + machine + ", whose first boot is " + boot;
        }
    }

    /** A beat that cannot be accepted; it changes nothing. Filed once per incarnation. */
    record BeatRefused(String node, Incarnation incarnation, long offset, String reason) implements NodeEvent {
        @Override
        public String summary() {
            return "heartbeat of " + node + "/" + incarnation + " refused: " + reason;
        }
    }

    /** The node has checked for the first time in this incarnation which guests it can start, or has other memory for machines. */
    record NodeChecked(String node, NodeReadiness readiness) implements NodeEvent {
        @Override
        public String summary() {
            return node + " checked which guests it can start; it has " + ByteSizeText.of(readiness.memoryBytes()) + " for machines";
        }
    }
}
