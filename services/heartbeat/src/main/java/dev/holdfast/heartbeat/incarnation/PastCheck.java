package dev.holdfast.heartbeat.incarnation;

import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.core.agent.IncarnationInput;
import dev.holdfast.core.agent.IncarnationRule;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.heartbeat.BeatLog;
import dev.holdfast.heartbeat.IncarnationFile;
import dev.holdfast.heartbeat.disk.DiskId;
import dev.holdfast.heartbeat.disk.NodePast;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Reads what a node's disk and the log say of its earlier incarnations, and compares the two (rule R1). */
@NullMarked
record PastCheck(AgentFacts facts, ClusterLog log, BeatLog heartbeats) {

    IncarnationInput read() throws IOException {
        Optional<Incarnation> onLog = heartbeats.readToEnd();
        IncarnationRule.Filed persisted =
                new IncarnationFile(facts.machine()).read().orElse(null);
        // After the heartbeats: whoever sees one of the host that replaced this one must also see the replacement.
        NodeState known = log.node(facts.node()).orElseGet(() -> NodeState.absent(facts.node()));
        Optional<IncarnationInput> disagreement = persisted == null ? Optional.empty() : disagreement(persisted, known);
        if (disagreement.isPresent()) {
            return disagreement.get();
        }
        IncarnationRule.Machine host =
                new IncarnationRule.Machine(DiskId.of(facts.machine(), facts.machineId()), facts.bootId(), persisted);
        return new IncarnationInput.PastRead(host, onLog.orElse(null), known.replaced());
    }

    /** The log tells more of this node's past than the other nodes could before its broker served. */
    private Optional<IncarnationInput> disagreement(IncarnationRule.Filed persisted, NodeState known)
            throws IOException {
        NodePast past = NodePast.of(facts.node(), facts.machine(), facts.machineId(), persisted);
        ClusterLog.Presence lastHeartbeat =
                past.filed() == null ? ClusterLog.Presence.NOT_MISSING : log.find(facts.node(), past.filed());
        NodePast.Verdict verdict = past.against(known, lastHeartbeat != ClusterLog.Presence.NOT_MISSING);
        if (verdict instanceof NodePast.Verdict.Sound) {
            verdict = past.against(heartbeats.newestOwn().orElse(null));
        }
        return switch (verdict) {
            case NodePast.Verdict.Sound _ -> Optional.empty();
            case NodePast.Verdict.Wait wait ->
                Optional.of(new IncarnationInput.Unfit(wait.why(), lastHeartbeat == ClusterLog.Presence.BEYOND_END));
            case NodePast.Verdict.DiskWentBack back -> Optional.of(new IncarnationInput.DiskWentBack(back.why()));
        };
    }
}
