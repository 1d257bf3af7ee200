package dev.holdfast.core.decide.membership;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.util.Map;

/**
 * Which record of settings follows the one in force: the next version, of this cluster, with a safe timing, and only
 * when every node that may act has said in its beats that it runs the one in force. So no node is ever more than one
 * version away from what was last heard of it, also when the beats in between are lost.
 */
public final class SettingsRule {

    /**
     * The reason that marks the one change from unsigned to signed records. The first release refused that change, and its journals
     * must replay: without the mark it is refused as it was then. Stored in journals, so it is never reworded.
     */
    private static final String BEGIN_SIGNING = "security enable: signatures are required from this version on";

    private SettingsRule() {}

    /** The settings that follow unsigned ones, once every node signs with its key. */
    public static ClusterSettings firstSigned(ClusterSettings open, Map<String, String> keys, String who) {
        return new ClusterSettings(open.version() + 1, open.clusterId(), open.heartbeatTopicId(), open.voters(), open.nonVoters(),
                open.timing(), open.coldStartWait(), open.suspectRounds(), keys, who, BEGIN_SIGNING, open.addresses(),
                open.fencing(), open.gap());
    }

    /** Why these settings do not come into force; null if they do. */
    public static String refusalOf(ClusterState state, ClusterSettings next) {
        if (next.disarmed() || state.plans().disarming() != null) {
            return next.disarmed() ? "only the command 'disarm' disarms the cluster" : state.plans().underWay();
        }
        ClusterSettings current = state.settings();
        String refusal = current == null ? null : refusalOfSuccessor(state, current, next);
        refusal = refusal != null ? refusal : FencingChangeRule.refusalOf(state, next);
        return refusal != null ? refusal : either(GapRules.refusalOf(state, next.gap()), TimingRule.refusalOf(next.timing(), next.gap()));
    }

    /** Why a node that runs those settings does not take these on, whoever says they are in force; null if it does. */
    public static String refusalByNode(ClusterSettings current, ClusterSettings next) {
        String refusal = refusalOfAnother(current, next, true);
        if (refusal == null && next.version() <= current.version()) {
            refusal = "version " + current.version() + " is taken on already";
        }
        return refusal != null ? refusal : TimingRule.refusalOf(next.timing(), next.gap());
    }

    private static String refusalOfAnother(ClusterSettings current, ClusterSettings next, boolean mayBeginSigning) {
        if (!next.clusterId().equals(current.clusterId())) {
            return "clusterId is " + next.clusterId() + "; this cluster is " + current.clusterId();
        }
        if (!next.voters().equals(current.voters())) {
            return "voters are fixed at init: " + current.voters();
        }
        if (next.areRecordsSigned() != current.areRecordsSigned() && !(mayBeginSigning && next.areRecordsSigned())) {
            return "whether records are signed is fixed at init: "
                    + (current.areRecordsSigned() ? "they are, and nodeKeys is missing" : "they are not, and nodeKeys is given");
        }
        return next.heartbeatTopicId().equals(current.heartbeatTopicId())
                ? null
                : "heartbeatTopicId is fixed at init: " + current.heartbeatTopicId();
    }

    private static String refusalOfSuccessor(ClusterState state, ClusterSettings current, ClusterSettings next) {
        String refusal = refusalOfAnother(current, next, BEGIN_SIGNING.equals(next.why()));
        if (refusal != null) {
            return refusal;
        }
        if (next.version() <= current.version()) {
            return "it was made for version " + (next.version() - 1) + ", and version " + current.version() + " by "
                    + current.who() + " is in force: look at it and ask again";
        }
        return next.version() > current.version() + 1
                ? "version " + current.version() + " is in force; the next one is " + (current.version() + 1)
                : either(refusalOfHaste(state, current), MembershipRule.refusalOf(state, next));
    }

    private static String either(String refusal, String other) {
        return refusal != null ? refusal : other;
    }

    private static String refusalOfHaste(ClusterState state, ClusterSettings current) {
        return state.nodes().values().stream()
                .filter(NodeState::mayRunWhatItNames)
                .filter(node -> node.settingsVersion() != current.version())
                .findFirst()
                .map(node -> node.name() + " (" + node.liveness().word()
                        + ") still runs version " + node.settingsVersion() + ", and version " + current.version()
                        + " is in force: one change at a time; ask again when its beats say that it has taken it on, "
                        + "or when it is fenced")
                .orElse(null);
    }
}
