package dev.holdfast.core.event;

import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.FenceTestStage;
import dev.holdfast.core.fence.LevelProof;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.reason.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A decision about the power of a node. */
public sealed interface FenceEvent extends NodeEvent {

    /** An order to the node that runs the agents. It is also written to {@code fence.commands}. */
    sealed interface PowerOrder extends FenceEvent {

        long order();

        String by();

        Incarnation byIncarnation();

        /** The witness clock of that incarnation from which on the order is not begun any more (F3); null before rules 4. */
        Duration beginBy();
    }

    /**
     * A node is to be powered off by a fence agent. Answered by a FenceReport that names the same order.
     *
     * @param node name of the node to power off; equal to the record's key
     * @param incarnation the life of the node that is suspected. A newer one must not be powered off for it
     * @param reason why, in words, for people
     * @param order number of the order: the sequence of its decision
     * @param by the node that runs the agents
     * @param byIncarnation the incarnation of that node; null in a record without an order
     * @param lastOffset offset of the newest heartbeat of the victim that was read
     * @param levels names of the levels to use, in this order
     * @param purpose why the power is cut
     * @param beginBy see {@link PowerOrder#beginBy}
     */
    record FenceNode(
            String node,
            Incarnation incarnation,
            String reason,
            long order,
            String by,
            Incarnation byIncarnation,
            long lastOffset,
            List<String> levels,
            CutPurpose purpose,
            Duration beginBy)
            implements PowerOrder {

        public FenceNode {
            levels = List.copyOf(levels);
        }

        /** As before rules 4. */
        public FenceNode(
                String node,
                Incarnation incarnation,
                String reason,
                long order,
                String by,
                Incarnation byIncarnation,
                long lastOffset,
                List<String> levels,
                CutPurpose purpose) {
            this(node, incarnation, reason, order, by, byIncarnation, lastOffset, levels, purpose, null);
        }

        @Override
        public String summary() {
            return by + " is to power off " + node + "/" + incarnation + ": " + reason;
        }
    }

    /**
     * A node is to be switched on again (F11). Answered by a PowerOnReport that names the same order.
     *
     * @param node the node whose power it is about
     * @param order number of the order: the sequence of its decision
     * @param by the node that runs the agents
     * @param byIncarnation the incarnation of that node
     * @param levels names of the levels to switch on
     * @param reason why, for people
     * @param beginBy see {@link PowerOrder#beginBy}
     */
    record PowerOnNode(
            String node,
            long order,
            String by,
            Incarnation byIncarnation,
            List<String> levels,
            String reason,
            Duration beginBy)
            implements PowerOrder {

        public PowerOnNode {
            levels = List.copyOf(levels);
        }

        /** As before rules 4. */
        public PowerOnNode(
                String node, long order, String by, Incarnation byIncarnation, List<String> levels, String reason) {
            this(node, order, by, byIncarnation, levels, reason, null);
        }

        @Override
        public String summary() {
            return by + " is to power on " + node + ": " + reason;
        }
    }

    /**
     * Every live node is to read the levels of this node now. Answered by FenceChecks that name the command.
     *
     * @param node the node whose power it is about
     * @param commandId id of the command that asked for it
     */
    record FenceCheckOrdered(String node, String commandId) implements FenceEvent {

        @Override
        public String summary() {
            return "the fence levels of " + node + " are to be read";
        }
    }

    /**
     * An order to cut the power is void.
     *
     * @param node the node whose power it is about
     * @param order number of the order: the sequence of its decision
     * @param reason why
     * @param answered true if the node that was asked has answered without a proof, and has ended its agents
     */
    record FencingWithdrawn(String node, long order, String reason, boolean answered) implements FenceEvent {

        @Override
        public String summary() {
            return "order " + order + " to power off " + node + " is withdrawn: " + reason;
        }
    }

    /**
     * The answer to the open order: the power was read back as off.
     *
     * @param node the node whose power it is about
     * @param order number of the order: the sequence of its decision
     * @param by the node that runs the agents
     * @param level the level that proved it
     * @param took from reading the order to the proof
     */
    record PowerReadOff(String node, long order, String by, String level, Duration took) implements FenceEvent {

        @Override
        public String summary() {
            return "power of " + node + " read off by " + by + " over " + level;
        }
    }

    /**
     * The answer to a PowerOnNode.
     *
     * @param node the node whose power it is about
     * @param order number of the order: the sequence of its decision
     * @param by the node that runs the agents
     * @param on whether the power was read back as on
     * @param detail what the agent said
     */
    record PowerRestored(String node, long order, String by, boolean on, String detail) implements FenceEvent {

        @Override
        public String summary() {
            return node + (on ? " switched on by " : " could not be switched on by ") + by + ": " + detail;
        }
    }

    /**
     * The node is to be switched on as soon as no agent can cut it any more (F11).
     *
     * @param node the node whose power it is about
     * @param levels names of the levels to switch on
     * @param reason why
     */
    record PowerOnWanted(String node, List<String> levels, String reason) implements FenceEvent {

        public PowerOnWanted {
            levels = List.copyOf(levels);
        }

        @Override
        public String summary() {
            return node + " is to be switched on: " + reason;
        }
    }

    /**
     * The node is not switched on again until a person asks for it.
     *
     * @param node the node whose power it is about
     * @param reason why
     */
    record PowerLeftOff(String node, String reason) implements FenceEvent {

        @Override
        public String summary() {
            return node + " is not switched on again: " + reason;
        }
    }

    /**
     * A level is tested, or not any more (F10).
     *
     * @param node the node whose power it is about
     * @param level name of the level
     * @param digest digest of its settings
     * @param proof how it is known to cut this node
     * @param reason why
     * @param needsTest true if only a test makes it trusted again
     * @param reasonKey the {@link Reason#key}; null before rules 4
     */
    record FenceLevelJudged(
            String node,
            String level,
            String digest,
            LevelProof proof,
            String reason,
            boolean needsTest,
            String reasonKey)
            implements FenceEvent {

        @Override
        public String summary() {
            return level + " of " + node + (proof == LevelProof.NONE ? " is not used: " : " is tested: ") + reason;
        }
    }

    /**
     * No node has read the power as on for 24 hours. The level is not used until one does (F10).
     *
     * @param node the node whose power it is about
     * @param level name of the level
     */
    record FenceLevelStale(String node, String level) implements FenceEvent {

        @Override
        public String summary() {
            return level + " of " + node + " is not used: no node has read its power as on for 24 h";
        }
    }

    /**
     * A level is tested: the guests leave the node, then its power is cut.
     *
     * @param node the node whose power it is about
     * @param commandId id of the command that asked for it
     * @param level name of the level
     * @param at the wall clock of that command
     */
    record FenceTestBegun(String node, String commandId, String level, Instant at) implements FenceEvent {

        @Override
        public String summary() {
            return "test of " + level + " of " + node + " begins";
        }
    }

    /**
     * The test of a level has reached its next stage.
     *
     * @param node the node whose power it is about
     * @param commandId id of the command that asked for it
     * @param stage the stage that begins
     * @param news what was seen, for people
     * @param failed true if that is why the test fails, once the power is on again
     */
    record FenceTestAdvanced(String node, String commandId, FenceTestStage stage, String news, boolean failed)
            implements FenceEvent {

        @Override
        public String summary() {
            return "test of " + node + ": " + news;
        }
    }

    /**
     * The test of a level is over.
     *
     * @param node the node whose power it is about
     * @param commandId id of the command that asked for it
     * @param level name of the level
     * @param passed whether the node, and only it, lost its power
     * @param result what was seen, and what to do next
     */
    record FenceTestEnded(String node, String commandId, String level, boolean passed, String result)
            implements FenceEvent {

        @Override
        public String summary() {
            return "test of " + level + " of " + node + (passed ? " passed: " : " failed: ") + result;
        }
    }
}
