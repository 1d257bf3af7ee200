package dev.holdfast.core.event;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.IsoAction;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.reason.PlainReason;

/** A decision about the cluster as a whole. */
public sealed interface ClusterEvent extends Event
        permits ClusterEvent.SettingsApplied, ClusterEvent.SettingsRefused, ClusterEvent.ClusterFrozen,
                ClusterEvent.ClusterThawed, ClusterEvent.DecisionsSuspended, ClusterEvent.DecisionsResumed,
                ClusterEvent.ColdStartNoticed, ClusterEvent.ColdStartEnded, ClusterEvent.RecordRefused,
                ClusterEvent.CommandAnswered, ClusterEvent.RulesRaised, ClusterEvent.IsoOrdered, ClusterEvent.TakenOver,
                AttentionEvent, PlanEvent {

    @Override
    default String entity() {
        return "cluster";
    }

    /** New settings are in force. */
    record SettingsApplied(ClusterSettings settings) implements ClusterEvent {
        @Override
        public String summary() {
            return settings.summary();
        }
    }

    /** Settings were refused; the old ones stay in force. */
    record SettingsRefused(long version, String reason) implements ClusterEvent {
        @Override
        public String summary() {
            return "settings v" + version + " refused: " + reason;
        }
    }

    /** A later version of the rules is in force, from the next decision on. */
    record RulesRaised(RulesVersion version, String who) implements ClusterEvent {
        @Override
        public String summary() {
            return "rules version " + version.number() + " is in force, raised by " + who;
        }
    }

    /** This cluster goes on with the guests of another one, on a person's word that its other hosts are off. */
    record TakenOver(String formerCluster, long epochs, String who) implements ClusterEvent {
        @Override
        public String summary() {
            return who + " takes over from cluster " + formerCluster + ", and states that its other hosts are off";
        }
    }

    /** That node admits one connection about an ISO image. It does nothing without that connection. */
    record IsoOrdered(
            String node, Incarnation incarnation, String command, String who, IsoAction action, String name, long bytes, String viewer)
            implements ClusterEvent {

        @Override
        public String summary() {
            return who + switch (action) {
                case STORE -> " uploads " + name + " to ";
                case SEND -> " copies " + name + " from ";
                case DELETE -> " deletes " + name + " on ";
            } + node;
        }
    }

    /** The log is in doubt (rule R10): nothing is started until it is sound again. */
    record ClusterFrozen(String reason) implements ClusterEvent {
        @Override
        public String summary() {
            return "cluster frozen: " + reason;
        }
    }

    /** The log is sound again. */
    record ClusterThawed(String reason) implements ClusterEvent {
        @Override
        public String summary() {
            return "cluster thawed: " + PlainReason.of(reason);
        }
    }

    /** Fewer than a majority of voters are live: nothing is started or moved. */
    record DecisionsSuspended(int live, int voters) implements ClusterEvent {
        @Override
        public String summary() {
            return "decisions suspended: " + live + " of " + voters + " voters live";
        }
    }

    /** A majority of voters is live again. */
    record DecisionsResumed(int live, int voters) implements ClusterEvent {
        @Override
        public String summary() {
            return "decisions resumed: " + live + " of " + voters + " voters live";
        }
    }

    /** The whole cluster was down: a majority of voters has come back on new boots and nobody from before is left. */
    record ColdStartNoticed(String returned) implements ClusterEvent {
        @Override
        public String summary() {
            return "cold start of the whole cluster; nodes back so far: " + returned;
        }
    }

    /** Nothing of the cold start is waited for any more. */
    record ColdStartEnded(String reason) implements ClusterEvent {
        @Override
        public String summary() {
            return "cold start over: " + reason;
        }
    }

    /** A record could not be used and changed nothing else. One that cannot be read is a dead letter, too. */
    record RecordRefused(String topic, long offset, String reason) implements ClusterEvent {
        @Override
        public String summary() {
            return topic + "@" + offset + " refused: " + reason;
        }
    }

    /** The answer to an operator's command. */
    record CommandAnswered(String commandId, String target, boolean accepted, String answer) implements ClusterEvent {
        @Override
        public String entity() {
            return target;
        }

        @Override
        public String summary() {
            return (accepted ? "accepted: " : "refused: ") + answer;
        }
    }
}
