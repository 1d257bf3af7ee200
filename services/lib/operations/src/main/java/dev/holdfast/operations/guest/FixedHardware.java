package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.command.PortableType;
import dev.holdfast.view.Failure;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fixes what a system recognizes its machine by: uuid, serial numbers and the machine's type. Licences depend on them, so
 * they are chosen once, and a file that leaves them out keeps them.
 */
public final class FixedHardware {
    private static final Pattern VERSION = Pattern.compile("[1-9][0-9]{0,3}\\.[0-9]{1,4}");
    private static final int SERIAL_DIGITS = 16;

    private FixedHardware() {}

    /**
     * The specification to declare. While the previous release's schemas are in force, only its processor and its user are chosen.
     *
     * @param before of the guest whose data it goes on with; null for none
     */
    static GuestSpec of(OperationContext context, GuestSpec spec, GuestSpec before, ClusterState state) {
        // Not only the allowed nodes: an import is tied to one at first.
        List<MachineHost> hosts = ProcessorChoice.nodesForGuests(state).stream()
                .map(NodeState::host)
                .filter(Objects::nonNull)
                .toList();
        GuestSpec owned = withUser(context, spec, before, state);
        GuestSpec withCpu = ProcessorChoice.declared(
                owned,
                ProcessorChoice.ofFile(owned, before, ProcessorChoice.nodesForGuests(state)),
                state,
                context::say);
        GuestSpec fixed =
                of(state.hasRules(RulesVersion.V4) ? withFastDevices(withCpu, before) : withCpu, before, hosts);
        return fixed.equals(withCpu) || context.operator().canDeclare(fixed) ? fixed : withCpu;
    }

    private static GuestSpec withUser(OperationContext context, GuestSpec spec, GuestSpec before, ClusterState state) {
        UserAssignment users = UserAssignment.in(state);
        users.sharer(spec)
                .ifPresent(other -> context.say(
                        "warning: %s has the same user as %s, so each can reach the other's disks. Give it another number in 'user'"
                                .formatted(spec.name(), other)));
        // On a node with 0.4, the folder of the sockets stays with the user of a removed VM of that name.
        boolean followsRemoved = before == null && spec.machine() != null && users.mayHaveOldNodes();
        return users.declared(spec, followsRemoved ? removed(context, spec.name(), state) : before);
    }

    /** Null if no guest of that name is known to have left data. */
    private static GuestSpec removed(OperationContext context, String guest, ClusterState state) {
        try {
            return LeftData.of(guest, state, context.access(), context::journal)
                    .map(LeftData.Left::spec)
                    .orElse(null);
        } catch (Failure notInJournal) {
            return null;
        }
    }

    static GuestSpec of(GuestSpec spec, GuestSpec before, List<MachineHost> hosts) {
        MachineSpec machine = spec.machine();
        if (machine == null) {
            return spec;
        }
        MachineSpec old = before == null ? null : before.machine();
        if (old == null) {
            return spec.with(GuestSpec::machine, made(machine, commonType(hosts)));
        }
        return old.uuid() == null ? spec : spec.with(GuestSpec::machine, kept(machine, old));
    }

    /** A new machine gets vhost and an I/O thread. One that is there keeps what it has: a change would wait for its next start. */
    static GuestSpec withFastDevices(GuestSpec spec, GuestSpec before) {
        MachineSpec machine = spec.machine();
        if (machine == null) {
            return spec;
        }
        MachineSpec old = before == null ? null : before.machine();
        Boolean usual = machine.accelerator() == MachineSpec.Accelerator.KVM ? Boolean.TRUE : null;
        return spec.with(
                GuestSpec::machine,
                machine.with(MachineSpec::vhost, either(machine.vhost(), old == null ? usual : old.vhost()))
                        .with(MachineSpec::ioThread, either(machine.ioThread(), old == null ? usual : old.ioThread())));
    }

    /** The hardware address of that card, if the specification names none. */
    public static String defaultMac(GuestSpec spec, int card) {
        return MachineProgram.defaultMac(
                spec.storageName(), spec.machine().cardSlots().get(card));
    }

    /** A copy that runs beside its original is another machine. Its disks keep their numbers: it mounts by them. */
    public static MachineSpec ofCopy(MachineSpec machine) {
        return machine.uuid() == null
                ? machine
                : machine.with(MachineSpec::uuid, UUID.randomUUID().toString())
                        .with(MachineSpec::serial, machine.serial() == null ? null : serial());
    }

    /** One that brings its uuid has been somewhere before, and gets no numbers that it did not have there. */
    private static MachineSpec made(MachineSpec machine, String type) {
        MachineSpec typed = machine.with(MachineSpec::type, either(machine.type(), type));
        return machine.uuid() != null
                ? typed
                : typed.toBuilder()
                        .set(MachineSpec::uuid, UUID.randomUUID().toString())
                        .set(MachineSpec::serial, either(machine.serial(), serial()))
                        .set(
                                MachineSpec::disks,
                                machine.disks().stream()
                                        .map(FixedHardware::made)
                                        .toList())
                        .build();
    }

    private static MachineDisk made(MachineDisk disk) {
        return disk.kind() == MachineDisk.Kind.DISK
                ? disk.with(MachineDisk::serial, either(disk.serial(), serial()))
                : disk;
    }

    private static MachineSpec kept(MachineSpec machine, MachineSpec old) {
        return machine.toBuilder()
                .set(MachineSpec::uuid, either(machine.uuid(), old.uuid()))
                .set(MachineSpec::serial, either(machine.serial(), old.serial()))
                .set(MachineSpec::type, either(machine.type(), old.type()))
                .set(
                        MachineSpec::disks,
                        machine.disks().stream().map(disk -> kept(disk, old)).toList())
                .build();
    }

    private static MachineDisk kept(MachineDisk disk, MachineSpec old) {
        return old.disks().stream()
                .filter(known -> known.file().equals(disk.file()))
                .findFirst()
                .map(known -> disk.with(MachineDisk::serial, either(disk.serial(), known.serial()))
                        .with(
                                MachineDisk::wwn,
                                disk.bus() == MachineDisk.Bus.VIRTIO ? null : either(disk.wwn(), known.wwn())))
                .orElseGet(() -> made(disk));
    }

    /** That of the oldest QEMU among the nodes, and none that Debian 13 lacks; null if none has named its version. */
    private static String commonType(List<MachineHost> hosts) {
        return hosts.stream()
                .map(MachineHost::qemu)
                .filter(version -> version != null && VERSION.matcher(version).matches())
                .min(Comparator.comparing(
                        version -> Stream.of(version.split("\\."))
                                .mapToInt(Integer::parseInt)
                                .toArray(),
                        Arrays::compare))
                .map(version -> PortableType.of("pc-q35-" + version))
                .orElse(null);
    }

    private static String serial() {
        return "HF"
                + HexFormat.of()
                        .withUpperCase()
                        .toHexDigits(UUID.randomUUID().getLeastSignificantBits(), SERIAL_DIGITS);
    }

    private static <T> T either(T given, T otherwise) {
        return given == null ? otherwise : given;
    }
}
