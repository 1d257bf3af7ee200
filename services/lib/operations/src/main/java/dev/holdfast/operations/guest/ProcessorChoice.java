package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Processor;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.qemu.command.ProcessorModels;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Gives a machine a processor that it finds on every node, so that it migrates live and loses no instruction in a failover. */
public final class ProcessorChoice {

    /** QEMU otherwise starts the machine without what the host lacks. */
    private static final String ENFORCED = ",enforce=on";

    private ProcessorChoice() {}

    /**
     * For a file that is added. One that names no model keeps the one that the machine has.
     *
     * @param before of the guest whose data it goes on with; null for none
     */
    static GuestSpec ofFile(GuestSpec spec, GuestSpec before, Collection<NodeState> nodes) {
        MachineSpec machine = spec.machine();
        if (machine == null) {
            return spec;
        }
        MachineSpec old = before == null ? null : before.machine();
        if (old == null || old.accelerator() != machine.accelerator()) {
            return chosen(withCpu(spec, isNamedLoosely(machine) ? machine.cpu() + ENFORCED : machine.cpu()), nodes);
        }
        boolean keeps = machine.cpu().equals(MachineSpec.AUTO_CPU) || old.cpu().equals(machine.cpu() + ENFORCED);
        return keeps ? withCpu(spec, old.cpu()) : spec;
    }

    /** For a change by 'guest set' or in a restore. */
    public static GuestSpec ofEdit(GuestSpec spec, ClusterState state, Consumer<String> say) {
        return declared(spec, chosen(spec, nodesForGuests(state)), state, say);
    }

    /** A voter without guests may have QEMU too, and must not lower the choice. */
    static List<NodeState> nodesForGuests(ClusterState state) {
        return state.nodes().values().stream()
                .filter(node -> !state.isGuestless(node.name()))
                .toList();
    }

    /** Says what has become of {@code auto}. Nodes of 0.3 know no levels. */
    static GuestSpec declared(GuestSpec asked, GuestSpec chosen, ClusterState state, Consumer<String> say) {
        if (chosen.machine() == null) {
            return chosen;
        }
        String cpu = chosen.machine().cpu();
        if (asked.machine().cpu().equals(MachineSpec.AUTO_CPU)
                && chosen.machine().accelerator() == MachineSpec.Accelerator.KVM) {
            say.accept("note: its processor is " + cpu
                    + (cpu.equals("host") ? ", so it migrates live only between equal hosts; see 'doctor'" : ""));
        }
        return state.hasRules(RulesVersion.V4) ? chosen : withCpu(chosen, ProcessorModels.spelledOut(cpu));
    }

    /** With a model in the place of {@code auto}. */
    private static GuestSpec chosen(GuestSpec spec, Collection<NodeState> nodes) {
        MachineSpec machine = spec.machine();
        if (machine == null || !machine.cpu().equals(MachineSpec.AUTO_CPU)) {
            return spec;
        }
        return withCpu(
                spec,
                machine.accelerator() == MachineSpec.Accelerator.KVM
                        ? best(nodes).map(model -> model + ENFORCED).orElse("host")
                        : "max");
    }

    private static Optional<String> best(Collection<NodeState> nodes) {
        return Processor.bestCommonModel(processors(nodes));
    }

    /** Those of the nodes that may run machines under KVM. Empty unless every one of them has named its models. */
    public static List<Processor> processors(ClusterState state) {
        return processors(nodesForGuests(state));
    }

    private static List<Processor> processors(Collection<NodeState> nodes) {
        List<Processor> processors = nodes.stream()
                .filter(node ->
                        node.host() != null && node.host().kvm() && node.host().qemu() != null)
                .map(node -> node.readiness() == null ? null : node.readiness().processor())
                .toList();
        return processors.stream().allMatch(Objects::nonNull) ? processors : List.of();
    }

    /** Whether it names a model, and starts on a node that has only a part of it. */
    public static boolean isNamedLoosely(MachineSpec machine) {
        return machine.accelerator() == MachineSpec.Accelerator.KVM
                && !machine.hasNodesCpu()
                && !machine.cpu().contains(",enforce");
    }

    static GuestSpec withCpu(GuestSpec spec, String cpu) {
        return spec.with(GuestSpec::machine, spec.machine().with(MachineSpec::cpu, cpu));
    }
}
