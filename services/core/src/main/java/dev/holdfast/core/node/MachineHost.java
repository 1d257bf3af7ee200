package dev.holdfast.core.node;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.reason.Reason;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node has for virtual machines, and its network interfaces.
 *
 * @param qemu version of its QEMU, {@code 7.2}; null if it has none
 * @param kvm whether its processor executes machines
 * @param memoryBytes memory of the node
 * @param bridges its network bridges, by name
 * @param interfaces its network interfaces; empty if they are not known
 * @param reservedBytes of its memory that machines do not get
 */
public record MachineHost(String qemu, boolean kvm, long memoryBytes, List<String> bridges, List<HostInterface> interfaces,
        long reservedBytes) {

    /** What QEMU itself was seen to take beside the machine's memory. */
    public static final long QEMU_BYTES = 128L << 20;

    /** A node names no more. If it names so many, it may have others. */
    public static final int MOST_INTERFACES = 64;

    private static final int MOST_BRIDGES = 64;
    private static final long SYSTEM_BYTES = 2L << 30;
    private static final Pattern VERSION = Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})");

    /** More than that many bridges are not named. */
    public MachineHost {
        bridges = bridges.stream().sorted().limit(MOST_BRIDGES).toList();
        interfaces = interfaces.stream().limit(MOST_INTERFACES).toList();
    }

    /** One that keeps no memory back. */
    public MachineHost(String qemu, boolean kvm, long memoryBytes, List<String> bridges, List<HostInterface> interfaces) {
        this(qemu, kvm, memoryBytes, bridges, interfaces, 0);
    }

    /** One whose interfaces are not known. */
    public MachineHost(String qemu, boolean kvm, long memoryBytes, List<String> bridges) {
        this(qemu, kvm, memoryBytes, bridges, List.of());
    }

    public MachineHost with(List<HostInterface> found) {
        return new MachineHost(qemu, kvm, memoryBytes, bridges, found, reservedBytes);
    }

    /** What Linux and Holdfast need, QEMU beside its machines, and the smallest cache of ZFS (zfs_arc_min in zfs(4)). */
    public static long reserveOf(long memoryBytes, boolean hasZfs) {
        long needed = SYSTEM_BYTES + memoryBytes / 64 + (hasZfs ? memoryBytes / 32 : 0);
        return Math.min(needed, memoryBytes / 2) >> 20 << 20;
    }

    /** What its machines may have in all. */
    public long bytesForMachines() {
        return memoryBytes - reservedBytes;
    }

    /**
     * What it lacks to run the machine, as the end of a sentence that begins with the node; null for nothing.
     *
     * @param takenBytes memory of the machines that run there or are on their way
     */
    public Reason lacks(MachineSpec machine, long takenBytes) {
        if (qemu == null) {
            return Reason.of("no-qemu", "has no QEMU");
        }
        if (machine.accelerator() == MachineSpec.Accelerator.KVM && !kvm) {
            return Reason.of("no-kvm", "has no hardware virtualization: enable it in its firmware (VT-x, AMD-V)");
        }
        if (machine.type() != null && compare(machine.type(), qemu) > 0) {
            return Reason.of("qemu-too-old", "has QEMU %s, which does not know %s", qemu, machine.type());
        }
        String bridge = machine.network().stream()
                .map(MachineNetwork::bridge)
                .filter(Objects::nonNull)
                .filter(name -> !bridges.contains(name))
                .findFirst()
                .orElse(null);
        if (bridge != null) {
            return Reason.of("no-bridge", "has no bridge %s", bridge);
        }
        if (reservedBytes > 0 && takenBytes + machine.memoryBytes() > bytesForMachines()) {
            return Reason.of(
                    "memory-reserved",
                    "has %s of memory for machines, and keeps %s for itself; machines take %s, and this one needs %s",
                    mebibytes(bytesForMachines()),
                    mebibytes(reservedBytes),
                    mebibytes(takenBytes),
                    mebibytes(machine.memoryBytes()));
        }
        return takenBytes + machine.memoryBytes() <= memoryBytes
                ? null
                : Reason.of(
                        "too-little-memory",
                        "has %s of memory, machines take %s of it, and this one needs %s",
                        mebibytes(memoryBytes),
                        mebibytes(takenBytes),
                        mebibytes(machine.memoryBytes()));
    }

    public boolean hasOlderQemuThan(MachineHost other) {
        return qemu != null && other.qemu != null && compare(qemu, other.qemu) < 0;
    }

    private static String mebibytes(long bytes) {
        return ByteSizeText.of(bytes >> 20 << 20);
    }

    /** By the first version in each; one that names none is known everywhere. */
    private static int compare(String type, String version) {
        Matcher one = VERSION.matcher(type);
        Matcher other = VERSION.matcher(version);
        if (!one.find() || !other.find()) {
            return 0;
        }
        int major = Integer.compare(Integer.parseInt(one.group(1)), Integer.parseInt(other.group(1)));
        return major != 0 ? major : Integer.compare(Integer.parseInt(one.group(2)), Integer.parseInt(other.group(2)));
    }
}
