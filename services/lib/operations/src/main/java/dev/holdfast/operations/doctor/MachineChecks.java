package dev.holdfast.operations.doctor;

import dev.holdfast.core.decide.mirror.LiveMoves;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.readiness.NodeChecks;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.operations.guest.ProcessorChoice;
import dev.holdfast.view.cost.Restarts;
import dev.holdfast.view.output.Size;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a virtual machine would meet at its next move, and whether its host has memory left for itself. */
final class MachineChecks {

    private MachineChecks() {}

    static List<Check> of(ClusterState state) {
        List<Check> checks = new ArrayList<>();
        for (GuestState guest : state.guests().values()) {
            if (guest.spec().machine() != null) {
                migration(state, guest).ifPresent(checks::add);
                processor(guest).ifPresent(checks::add);
                checks.addAll(VirtualHardwareChecks.of(
                        guest.name(), guest.spec().machine(), ProcessorChoice.processors(state)));
            }
        }
        state.nodes().values().forEach(node -> memory(state, node).ifPresent(checks::add));
        return checks;
    }

    private static Optional<Check> migration(ClusterState state, GuestState guest) {
        List<String> targets = Restarts.targets(state, guest);
        if (!(guest.phase() instanceof GuestPhase.Running running)
                || targets.isEmpty()
                || !NodeChecks.isCurrent(state.node(running.runner().node()))) {
            return Optional.empty();
        }
        Map<String, List<String>> byOutcome = new LinkedHashMap<>();
        for (String node : targets) {
            String outcome =
                    LiveMoves.obstacle(state, guest, node).map(Reason::text).orElse("");
            byOutcome.computeIfAbsent(outcome, _ -> new ArrayList<>()).add(node);
        }
        String says = byOutcome.entrySet().stream()
                .map(each -> each.getKey().isEmpty()
                        ? "migrates live to " + String.join(", ", each.getValue())
                        : "restarts in a move to " + String.join(", ", each.getValue()) + ": " + each.getKey())
                .collect(Collectors.joining("; "));
        return Optional.of(
                byOutcome.keySet().equals(Set.of(""))
                        ? Check.ok("migration", guest.name(), says, "migrates live to all its nodes")
                        : Check.note(
                                "migration",
                                guest.name(),
                                says,
                                "mend that, or restart it, when it suits you and before the next drain"));
    }

    private static Optional<Check> processor(GuestState guest) {
        MachineSpec machine = guest.spec().machine();
        return Optional.of(Check.note(
                        "cpu",
                        guest.name(),
                        "on a node that has only a part of " + machine.cpu() + ", it starts without the rest",
                        "run 'guest set " + guest.name() + " machine.cpu=" + machine.cpu() + ",enforce=on'"))
                .filter(_ -> ProcessorChoice.isNamedLoosely(machine));
    }

    private static Optional<Check> memory(ClusterState state, NodeState node) {
        MachineHost host = node.host();
        if (host == null || host.reservedBytes() > 0 || state.isGuestless(node.name())) {
            return Optional.empty();
        }
        long taken = state.load(node.name()).machineBytes();
        long needed = MachineHost.reserveOf(
                host.memoryBytes(), node.pool() != null && !node.pool().isFolder());
        return Optional.of(
                        Check.note(
                                "memory",
                                node.name(),
                                "machines have %s of its %s, and the host needs %s itself"
                                        .formatted(Size.of(taken), Size.of(host.memoryBytes()), Size.of(needed)),
                                "move a machine away, or Linux may end one. 'overcommitMemory: false' in its host.yaml prevents this"))
                .filter(_ -> taken + needed > host.memoryBytes());
    }
}
