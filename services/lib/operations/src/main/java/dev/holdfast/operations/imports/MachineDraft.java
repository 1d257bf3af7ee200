package dev.holdfast.operations.imports;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.IdentityRules;
import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.operations.imports.format.DiskImage;
import dev.holdfast.operations.imports.format.ForeignMachine;
import dev.holdfast.operations.imports.format.ImageHeader;
import dev.holdfast.operations.imports.format.PartitionTable;
import dev.holdfast.qemu.command.HardwareVirtualization;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Size;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes a guest of a machine from elsewhere. Its disks are looked at, and not copied yet. */
final class MachineDraft {

    /** As many as a guest may have. */
    private static final int MOST_DISKS = 32;
    private static final long LARGEST_DISK = 64L << 40;

    private final ForeignMachine machine;
    private final Wishes wishes;
    private final List<String> notes;

    private MachineDraft(ForeignMachine machine, Wishes wishes) {
        this.machine = machine;
        this.wishes = wishes;
        this.notes = machine.notes;
    }

    /** @throws Failure if it runs, or one of its disks cannot be used as it is */
    static Draft of(ForeignMachine machine, Wishes wishes) {
        return new MachineDraft(machine, wishes).make();
    }

    private Draft make() {
        if (machine.disks.size() > MOST_DISKS) {
            throw Failure.badInput("it has " + machine.disks.size() + " disks: at most " + MOST_DISKS + " can be imported");
        }
        List<Part> parts = new ArrayList<>();
        long size = 0;
        for (ForeignMachine.Disk disk : machine.disks) {
            size += checked(disk.image());
            parts.add(DiskPart.of(disk.image(), fileName(parts.size())));
        }
        lookAtTable();
        if (machine.secureBoot && machine.firmware == Firmware.BIOS) {
            machine.secureBoot = false;
            machine.leaveOut("Secure Boot", "it has no effect with a BIOS");
        }
        notes.add("disks: " + IntStream.range(0, parts.size())
                .mapToObj(i -> machine.disks.get(i).label() + " becomes " + fileName(i)).collect(Collectors.joining(", ")));
        boolean windows = Boolean.TRUE.equals(machine.windows);
        machine.agent |= wishes.agent();

        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", wishes.name() == null ? GuestName.of(machine.name) : wishes.name());
        MachineNetworkDraft network = new MachineNetworkDraft(machine, wishes, windows);
        fields.put("machine", machineFields(parts, windows, network.cards()));
        if (network.address() != null) {
            fields.put("address", network.address());
        }
        fields.put("port", network.port());
        fields.put("probe", network.probe());
        drivers(windows);
        if (!HardwareVirtualization.isThere()) {
            notes.add("this host has no hardware virtualization (/dev/kvm): switch on VT-x or AMD-V in its BIOS, or set 'accelerator:"
                    + " emulated' in 'machine', which is ten times slower");
        }
        String summary = "a machine with %d cpus, %s of memory, %s and %d disk%s: %s, of which %s hold data".formatted(
                machine.cpus, ByteSizeText.of(machine.memoryBytes), machine.firmware == Firmware.UEFI ? "UEFI" : "BIOS",
                parts.size(), parts.size() == 1 ? "" : "s", Size.of(size), Size.of(parts.stream().mapToLong(Part::bytes).sum()));
        parts.addAll(FirmwareState.of(machine));
        return new Draft((String) fields.get("name"), summary, fields, parts, machine.leftOut(), notes);
    }

    static long checked(DiskImage image) {
        RunningSource.refuseOpen(image.file());
        RunningSource.refuseVmware(image);
        ImageHeader.check(image);
        long size = QemuImg.sizeOf(image);
        if (size > LARGEST_DISK) {
            throw Failure.badInput(image.file() + ": a disk of " + Size.of(size) + ": must be at most " + Size.of(LARGEST_DISK));
        }
        return size;
    }

    /** The first disk boots. */
    private static String fileName(int index) {
        return index == 0 ? "system.raw" : index == 1 ? "data.raw" : "data" + index + ".raw";
    }

    /** What its description does not say. */
    private void lookAtTable() {
        if (machine.firmware != null && machine.windows != null) {
            return;
        }
        PartitionTable table = new PartitionTable(QemuImg.headOf(machine.disks.getFirst().image()));
        if (machine.windows == null) {
            machine.windows = table.isOfWindows();
        }
        if (machine.firmware == null) {
            machine.firmware = table.firmware().orElse(Firmware.BIOS);
            notes.add("the source does not say whether it uses BIOS or UEFI. Its first disk suggests "
                    + machine.firmware + ". If it does not boot, change 'firmware'");
        }
    }

    private Map<String, Object> machineFields(List<Part> parts, boolean windows, List<Map<String, Object>> cards) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("memory", ByteSizeText.of(machine.memoryBytes));
        fields.put("cpus", machine.cpus);
        if (machine.cpu != null) {
            fields.put("cpu", machine.cpu);
        }
        fields.put("firmware", machine.firmware.name().toLowerCase(Locale.ROOT));
        identity(fields, windows);
        List<Map<String, Object>> disks = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            disks.add(disk(machine.disks.get(i), parts.get(i).target(), windows));
        }
        fields.put("disks", disks);
        fields.put("network", cards);
        fields.put("agent", machine.agent);
        if (windows || !machine.freeze) {
            fields.put("freeze", false);
        }
        if (windows && machine.agent) {
            notes.add("'freeze' is false: Windows records each freeze as a full backup, which breaks differential backups "
                    + "inside. Its replicas are as after a loss of power");
        }
        fields.put("clock", Objects.requireNonNullElse(machine.localTime, windows) ? "localtime" : "utc");
        return fields;
    }

    private void identity(Map<String, Object> fields, boolean windows) {
        if (windows) {
            fields.put("os", "windows");
        }
        MachineType.of(machine, QemuProgram.typesHere()).ifPresent(type -> fields.put("type", type));
        if (machine.secureBoot) {
            fields.put("secureBoot", true);
        }
        if (machine.tpm != null) {
            fields.put("tpm", true);
        }
        if (machine.uuid == null) {
            notes.add("the source names no uuid, so it gets a new one. Licences that are bound to the old one may need activating");
        }
        keep(fields, "uuid", machine.uuid, IdentityRules.UUID, "machine");
        keep(fields, "serial", machine.serial, IdentityRules.MACHINE_SERIAL, "machine");
    }

    private Map<String, Object> disk(ForeignMachine.Disk had, String file, boolean windows) {
        Bus bus = had.bus() != null ? had.bus() : windows || had.wwn() != null ? Bus.SATA : Bus.VIRTIO;
        Map<String, Object> disk = new LinkedHashMap<>();
        disk.put("file", file);
        disk.put("bus", bus.name().toLowerCase(Locale.ROOT));
        keep(disk, "serial", had.serial(), IdentityRules.DISK_SERIAL, had.label());
        if (had.wwn() != null && bus == Bus.VIRTIO) {
            machine.leaveOut(had.label(), "its wwn " + had.wwn() + ", which a virtio disk cannot have");
        } else if (had.wwn() != null) {
            keep(disk, "wwn", had.wwn().toLowerCase(Locale.ROOT), IdentityRules.WWN, had.label());
        }
        return disk;
    }

    private void keep(Map<String, Object> fields, String key, String value, Pattern allowed, String owner) {
        if (value != null && allowed.matcher(value).matches()) {
            fields.put(key, value);
        } else if (value != null) {
            machine.leaveOut(owner, "its " + key + " '" + value + "', whose length or characters are not allowed here");
        }
    }

    private void drivers(boolean windows) {
        boolean hasOtherBus = machine.disks.stream().anyMatch(disk -> disk.bus() == null && (windows || disk.wwn() == null));
        if (hasOtherBus && windows) {
            notes.add("Windows has no drivers for virtio yet, so its disks are on sata. For faster disks, install the drivers and set "
                    + "'bus: virtio'");
        } else if (hasOtherBus) {
            notes.add("its disks are on virtio now, as vda, vdb …. If it cannot find its root file system, set 'bus: sata', boot it and "
                    + "build an initramfs for all hardware (dracut --no-hostonly; MODULES=most for update-initramfs)");
        }
        notes.add("its network cards may get other names: in Linux the first is ens18 on i440fx, and enp0s18 on q35. "
                + "If you cannot reach it, check its network settings");
    }
}
