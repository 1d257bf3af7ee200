package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * A virtual machine: what its owner sees of it, whichever node runs it.
 *
 * @param memoryBytes  64 MiB to 16 TiB
 * @param cpus         1 to 288
 * @param cpu          model of the processor; {@code host}: that of the node; see also {@link #AUTO_CPU}
 * @param type         versioned type of the machine, {@code pc-q35-7.2}; {@code null}: the newest that the node which starts
 *                     it knows
 * @param firmware     what boots it
 * @param disks        1 to 32, in the order in which they are tried at boot
 * @param network      at most 8
 * @param agent        whether qemu-guest-agent runs in it
 * @param clock        what its hardware clock shows
 * @param accelerator  who executes its instructions
 * @param freeze       whether its agent, if it has one, freezes its file systems for a snapshot
 * @param os           the system in it
 * @param tpm          whether it has a TPM 2.0
 * @param secureBoot   whether its firmware boots only what is signed
 * @param uuid         of its SMBIOS; {@code null}: it has none, and no generation id
 * @param serial       of its SMBIOS; {@code null} for none
 * @param vhost        whether the host's kernel carries the packets of its virtio cards; {@code null}: it does not
 * @param ioThread     whether its virtio and SCSI disks have a thread apart from QEMU's main one; {@code null}: they have not
 */
public record MachineSpec(long memoryBytes, int cpus, String cpu, String type, Firmware firmware, List<MachineDisk> disks,
                          List<MachineNetwork> network, boolean agent, HardwareClock clock, Accelerator accelerator,
                          boolean freeze, Os os, boolean tpm, boolean secureBoot, String uuid, String serial, Boolean vhost,
                          Boolean ioThread)
        implements Buildable<MachineSpec> {

    /** Stands for the best model that all nodes have, until that is chosen. A machine that is declared with it gets {@code host}. */
    public static final String AUTO_CPU = "auto";

    /** What boots a machine. */
    public enum Firmware { BIOS, UEFI }

    /** What a machine's hardware clock shows: Windows wants local time. */
    public enum HardwareClock { UTC, LOCALTIME }

    /** Hardware virtualization, or emulation, which is some ten times slower and runs everywhere. */
    public enum Accelerator { KVM, EMULATED }

    /** The system in a machine. Only Windows needs anything special. */
    public enum Os { OTHER, LINUX, WINDOWS }

    public MachineSpec {
        uuid = IdentityRules.lowerCase(uuid);
        disks = disks == null ? List.of() : List.copyOf(disks);
        network = network == null ? List.of() : List.copyOf(network);
        Checks checks = new Checks()
                .that(memoryBytes >= 64L << 20 && memoryBytes <= 16L << 40, "memory", ByteSizeText.of(memoryBytes),
                        "must be 64MiB to 16TiB")
                .between("cpus", cpus, 1, 288)
                .given("firmware", firmware).given("clock", clock).given("accelerator", accelerator).given("os", os)
                .that(!secureBoot || firmware == Firmware.UEFI, "secureBoot", "true", "needs 'firmware: uefi'")
                .that(!secureBoot || type == null || !type.contains("i440fx"), "secureBoot", "true",
                        "needs a q35 type, for example pc-q35-7.2");
        IdentityRules.machine(checks, uuid, serial);
        MachineRules.parts(checks, cpu, type, disks, network);
        checks.refuseIfAny();
    }

    /** The slot of each card. One that names none has that of its place, or the first free one if another card has named that. */
    public List<Integer> cardSlots() {
        List<Integer> slots = new ArrayList<>(network.stream().map(MachineNetwork::slot).toList());
        for (int place = 0; place < slots.size(); place++) {
            if (slots.get(place) == null && !slots.contains(place)) {
                slots.set(place, place);
            }
        }
        for (int free = 0; slots.contains(null); free++) {
            if (!slots.contains(free)) {
                slots.set(slots.indexOf(null), free);
            }
        }
        return slots;
    }

    /** Whether its processor is whatever its node has. */
    public boolean hasNodesCpu() {
        return cpu.matches("(host|max|auto)(,.*)?");
    }

    public static RecordBuilder<MachineSpec> builder() {
        return RecordBuilder.of(MachineSpec.class)
                .set(MachineSpec::cpus, 1)
                .set(MachineSpec::cpu, AUTO_CPU)
                .set(MachineSpec::firmware, Firmware.BIOS)
                .set(MachineSpec::clock, HardwareClock.UTC)
                .set(MachineSpec::accelerator, Accelerator.KVM)
                .set(MachineSpec::freeze, true)
                .set(MachineSpec::os, Os.OTHER);
    }
}
