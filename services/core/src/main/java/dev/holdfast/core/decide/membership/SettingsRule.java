package dev.holdfast.core.decide.membership;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.util.Map;
import java.util.Optional;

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
                open.fencing(), open.gap(), false, open.guestless());
    }

    /** Why these settings do not come into force; null if they do. */
    public static Reason refusalOf(ClusterState state, ClusterSettings next) {
        if (state.isAlone() && !next.isAlone()) {
            return GrowthRule.refusalOf(state, next);
        }
        if (next.disarmed() || state.plans().disarming() != null) {
            return next.disarmed()
                    ? Reason.of("disarm-by-settings", "only the command 'disarm' disarms the cluster")
                    : state.plans().underWay();
        }
        ClusterSettings current = state.settings();
        Reason refusal = current == null ? null : refusalOfSuccessor(state, current, next);
        refusal = refusal != null ? refusal : FencingChangeRule.refusalOf(state, next);
        return refusal != null ? refusal : either(GapRules.refusalOf(state, next.gap()), refusalOfTiming(state, next));
    }

    private static Reason refusalOfTiming(ClusterState state, ClusterSettings next) {
        // Before rules 4, "rapid" was a name like any other.
        boolean knowsRapid = state.settings() == null || state.hasRules(RulesVersion.V4);
        Timing timing = knowsRapid || !next.timing().isRapid() ? next.timing() : next.timing().withProfile("");
        String unsafe = TimingRule.refusalOf(timing, next.gap());
        if (unsafe != null) {
            return Reason.of("timing-unsafe", "%s", unsafe);
        }
        boolean beginsToNeedThem = state.settings() != null
                && TimingRule.needsPromises(timing)
                && !TimingRule.needsPromises(state.settings().timing());
        return beginsToNeedThem ? refusalWithoutPromises(state) : null;
    }

    private static Reason refusalWithoutPromises(ClusterState state) {
        return state.nodes().values().stream()
                .filter(node -> node.mayRunWhatItNames() && (node.guard() == null || !node.guard().covered()))
                .findFirst()
                .map(node -> Reason.of(
                        "no-promises",
                        "profile rapid needs promises, and the guard of %s gets none: see 'holdfast doctor'",
                        node.name()))
                .or(() -> refusalWithoutPath(state))
                .orElse(null);
    }

    /** Two guards that only a third one covers would end their guests with it. */
    private static Optional<Reason> refusalWithoutPath(ClusterState state) {
        return state.nodes().values().stream()
                .filter(NodeState::isLive)
                .flatMap(node -> state.settings().voters().stream()
                        .filter(voter -> PromiseRules.hasNoPath(state, node, voter))
                        .map(voter -> Reason.of(
                                "no-guard-path",
                                "profile rapid needs a path between all guards, and that of %s does not reach %s: open UDP port 19088",
                                node.name(),
                                voter)))
                .findFirst();
    }

    /** Why a node that runs those settings does not take these on, whoever says they are in force; null if it does. */
    public static String refusalByNode(ClusterSettings current, ClusterSettings next) {
        Reason refusal = refusalOfAnother(current, next, true);
        if (refusal == null && next.version() <= current.version()) {
            refusal = Reason.of("settings-taken-on", "version %s is taken on already", current.version());
        }
        return refusal != null ? refusal.text() : TimingRule.refusalOf(next.timing(), next.gap());
    }

    private static Reason refusalOfAnother(ClusterSettings current, ClusterSettings next, boolean mayBeginSigning) {
        if (!next.clusterId().equals(current.clusterId())) {
            return Reason.of(
                    "other-cluster-id", "clusterId is %s; this cluster is %s", next.clusterId(), current.clusterId());
        }
        if (!next.voters().equals(current.voters()) && !GrowthRule.isGrowth(current, next)) {
            return Reason.of("voters-fixed", "voters are fixed at init: %s", current.voters());
        }
        if (next.areRecordsSigned() != current.areRecordsSigned() && !(mayBeginSigning && next.areRecordsSigned())) {
            return Reason.of(
                    "signing-fixed",
                    "whether records are signed is fixed at init: %s",
                    current.areRecordsSigned()
                            ? Reason.of("keys-missing", "they are, and nodeKeys is missing")
                            : Reason.of("keys-given", "they are not, and nodeKeys is given"));
        }
        return next.heartbeatTopicId().equals(current.heartbeatTopicId())
                ? null
                : Reason.of(
                        "heartbeat-topic-fixed", "heartbeatTopicId is fixed at init: %s", current.heartbeatTopicId());
    }

    private static Reason refusalOfSuccessor(ClusterState state, ClusterSettings current, ClusterSettings next) {
        Reason refusal = refusalOfAnother(current, next, BEGIN_SIGNING.equals(next.why()));
        if (refusal != null) {
            return refusal;
        }
        if (next.version() <= current.version()) {
            return Reason.of(
                    "settings-outdated",
                    "it was made for version %s, and version %s by %s is in force: look at it and ask again",
                    next.version() - 1,
                    current.version(),
                    current.who());
        }
        return next.version() > current.version() + 1
                ? Reason.of(
                        "settings-version-skipped",
                        "version %s is in force; the next one is %s",
                        current.version(),
                        current.version() + 1)
                : either(refusalOfHaste(state, current), either(MembershipRule.refusalOf(state, next), GuestlessRule.refusalOf(state, next)));
    }

    private static Reason either(Reason refusal, Reason other) {
        return refusal != null ? refusal : other;
    }

    static Reason refusalOfHaste(ClusterState state, ClusterSettings current) {
        return state.nodes().values().stream()
                .filter(NodeState::mayRunWhatItNames)
                .filter(node -> node.settingsVersion() != current.version())
                .findFirst()
                .map(node -> Reason.of(
                        "settings-not-taken-on",
                        "%s (%s) still runs version %s, and version %s is in force: one change at a time; ask again "
                                + "when its beats say that it has taken it on, or when it is fenced",
                        node.name(),
                        node.liveness().word(),
                        node.settingsVersion(),
                        current.version()))
                .orElse(null);
    }
}
