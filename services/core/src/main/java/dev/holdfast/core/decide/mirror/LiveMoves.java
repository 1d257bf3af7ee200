package dev.holdfast.core.decide.mirror;

import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Processor;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import java.util.Optional;

/** Whether a running machine would migrate live, as far as the log shows. Source and target compare the rest when it begins. */
public final class LiveMoves {

    private LiveMoves() {}

    /** Whether it is a machine that runs, and has nothing against a live migration to that node; null for the best one. */
    public static boolean isExpected(ClusterState state, GuestState guest, String to) {
        return state.hasRules(RulesVersion.V4)
                && guest.spec().machine() != null
                && guest.phase() instanceof GuestPhase.Running
                && obstacle(state, guest, to).isEmpty();
    }

    /**
     * Why a move would restart a machine that runs; empty for any other guest.
     *
     * @param to null for the node that placement would choose
     */
    public static Optional<Reason> obstacle(ClusterState state, GuestState guest, String to) {
        if (guest.spec().machine() == null || !(guest.phase() instanceof GuestPhase.Running running)) {
            return Optional.empty();
        }
        NodeState source = state.node(running.runner().node());
        String target =
                to != null ? to : Candidates.of(state, guest, source.name()).best();
        return ofSource(state, guest, running.runner())
                .or(() -> target == null
                        ? Optional.empty()
                        : ofTarget(guest.spec().machine(), source, state.node(target)));
    }

    /** Why a move that must be live is refused. */
    public static Optional<Reason> refusal(ClusterState state, GuestState guest, String to) {
        if (guest.spec().machine() == null) {
            return Optional.of(Reason.of("not-a-machine", "%s is not a virtual machine", guest.name()));
        }
        if (!state.hasRules(RulesVersion.V4)) {
            return Optional.of(
                    Reason.of("live-needs-rules", "--live needs the rules of 0.4; run 'schemas register' first"));
        }
        return obstacle(state, guest, to)
                .map(why -> Reason.of("would-restart", "%s would restart: %s", guest.name(), why));
    }

    private static Optional<Reason> ofSource(ClusterState state, GuestState guest, Runner runner) {
        if (guest.mirror() == null || guest.mirror().epoch() != runner.epoch()) {
            return Optional.of(
                    Reason.of("run-cannot-migrate", "it was started a moment ago, or by an earlier release"));
        }
        if (!Migrations.canMigrate(state, guest, runner)) {
            return Optional.of(
                    Reason.of("storage-cannot-migrate", "its storage on %s is full or damaged", runner.node()));
        }
        return Optional.ofNullable(state.node(runner.node()).readiness())
                .map(readiness -> readiness.restarts().get(guest.name()))
                .map(why -> Reason.of("node-cannot-migrate", "%s", StoredText.masked(why)));
    }

    private static Optional<Reason> ofTarget(MachineSpec machine, NodeState source, NodeState target) {
        if (source.host() != null && target.host() != null && target.host().hasOlderQemuThan(source.host())) {
            return Optional.of(Reason.of("older-qemu", "%s has an older QEMU", target.name()));
        }
        Processor own = source.readiness() == null ? null : source.readiness().processor();
        Processor other = target.readiness() == null ? null : target.readiness().processor();
        if (own == null || other == null || machine.accelerator() != MachineSpec.Accelerator.KVM) {
            return Optional.empty();
        }
        if (!own.vendor().equals(other.vendor())) {
            return Optional.of(Reason.of("other-cpu-vendor", "%s has a processor of another maker", target.name()));
        }
        return machine.hasNodesCpu() && !own.features().equals(other.features())
                ? Optional.of(Reason.of(
                        "other-cpu",
                        "it has the processor of its node, and %s has another one; set machine.cpu=auto and restart it once",
                        target.name()))
                : Optional.empty();
    }
}
