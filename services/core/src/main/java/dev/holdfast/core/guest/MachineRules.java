package dev.holdfast.core.guest;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** What a virtual machine's parts have to be together. */
final class MachineRules {

    private static final int MOST_DISKS = 32;
    static final int MOST_CARDS = 8;
    /** What it was seen to take beside the machine's, doubled: beyond the limit the kernel kills it. */
    private static final long QEMU_MEMORY_BYTES = 256L << 20;
    /** A model with features, {@code Westmere,+aes}. */
    private static final Pattern CPU = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,62}(,[+-]?[a-z0-9_.-]{1,40}(=[a-z0-9]{1,20})?){0,32}");
    /** Aliases such as q35 mean another machine after an update of QEMU. */
    private static final Pattern TYPE = Pattern.compile("pc-(q35|i440fx)-[0-9]+\\.[0-9]+(\\.[0-9]+)?");

    private MachineRules() {}

    static void parts(Checks checks, String cpu, String type, List<MachineDisk> disks, List<MachineNetwork> network) {
        List<String> files = disks.stream()
                .filter(disk -> disk.kind() == MachineDisk.Kind.DISK || !disk.file().equals(MachineDisk.NO_DISC)).map(MachineDisk::file).toList();
        checks.that(cpu != null && CPU.matcher(cpu).matches(), "cpu", cpu,
                        "must be a model that all its nodes have, for example Westmere, or host")
                .that(type == null || TYPE.matcher(type).matches(), "type", type,
                        "must be a type with its version, for example pc-q35-7.2 ('qemu-system-x86_64 -machine help' lists them)")
                .that(!disks.isEmpty() && disks.size() <= MOST_DISKS, "disks", disks.size() + " disks",
                        "must be 1 to %d disks".formatted(MOST_DISKS))
                .that(Set.copyOf(files).size() == files.size(), "disks", "" + disks.size(),
                        "must name each file once")
                .that(network.size() <= MOST_CARDS, "network", network.size() + " cards",
                        "must have at most %d cards".formatted(MOST_CARDS))
                .that(network.stream().map(MachineNetwork::mac).filter(Objects::nonNull).distinct().count()
                                == network.stream().map(MachineNetwork::mac).filter(Objects::nonNull).count(), "network", null,
                        "must give each card a mac of its own")
                .that(network.stream().map(MachineNetwork::slot).filter(Objects::nonNull).distinct().count()
                                == network.stream().map(MachineNetwork::slot).filter(Objects::nonNull).count(), "network", null,
                        "must give each card a slot of its own");
    }

    static void check(Checks checks, MachineSpec machine, ProbeSpec probe, GuestNetwork network, ResourceLimits limits) {
        Long limit = limits == null ? null : limits.memoryBytes();
        checks.that(limit == null || limit >= machine.memoryBytes() + QEMU_MEMORY_BYTES, "memory",
                limit == null ? null : ByteSizeText.of(limit),
                "must be left out, or at least 256MiB more than the memory of its machine: QEMU needs some for itself");
        boolean forwards = machine.network().stream().anyMatch(card -> !card.forward().isEmpty());
        checks.that(!(forwards && probe instanceof ProbeSpec.Tcp), "probe.kind", "tcp",
                        "must be http, sql, command or agent where ports are forwarded: QEMU takes connections there before the "
                                + "machine has booted")
                .that(!(probe instanceof ProbeSpec.Agent) || machine.agent(), "probe.kind", "agent",
                        "needs 'agent: true' in machine, and qemu-guest-agent installed in it")
                .that(network == null || forwards, "interface", network == null ? null : network.interfaceName(),
                        "must be left out where the machine is on a bridge: it has its address inside");
    }
}
