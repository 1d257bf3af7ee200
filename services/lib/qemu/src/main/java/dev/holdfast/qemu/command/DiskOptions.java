package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineDisk.Kind;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.qemu.monitor.QuorumDrive;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * QEMU's options for the disks of a machine and their controllers.
 *
 * @param type versioned type of the machine
 * @param missingDiscs files of the discs whose drives stay empty
 */
record DiskOptions(MachineSpec machine, String type, Path volume, Set<String> missingDiscs) {
    /** A controller has as many ports. */
    private static final int SATA_PORTS = 6;
    /** Of the main bus, beside the chipset and the screen. */
    private static final int FREE_SLOTS = 29;

    private static final String BRIDGE = "pci-bridge,id=disks,chassis_nr=1,shpc=off,addr=0x1e";

    List<String> arguments() {
        List<String> all = new ArrayList<>();
        Iterator<String> slots = slots(all);
        if (count(Bus.SCSI) > 0) {
            all.addAll(List.of("-device", "virtio-scsi-pci,id=scsi" + slots.next()));
        }
        int sata = 0;
        for (int i = 0; i < machine.disks().size(); i++) {
            MachineDisk disk = machine.disks().get(i);
            all.addAll(List.of("-drive", drive(i, disk)));
            if (disk.bus() == Bus.SATA && sata % SATA_PORTS == 0) {
                all.addAll(List.of("-device", "ich9-ahci,id=sata" + sata / SATA_PORTS + slots.next()));
            }
            String medium = disk.kind() == Kind.CDROM ? "cd" : "hd";
            String device = switch (disk.bus()) {
                case VIRTIO -> "virtio-blk-pci" + slots.next();
                case SCSI -> "scsi-" + medium + ",bus=scsi.0";
                case SATA -> "ide-%s,bus=sata%d.%d".formatted(medium, sata / SATA_PORTS, sata++ % SATA_PORTS);
            };
            all.addAll(device(device, i, disk));
        }
        return all;
    }

    /** As {@link #arguments} has it. */
    List<String> scsiDisk(int index, MachineDisk disk) {
        return Stream.concat(
                        Stream.of("-drive", drive(index, disk)), device("scsi-hd,bus=scsi.0", index, disk).stream())
                .toList();
    }

    private static List<String> device(String device, int index, MachineDisk disk) {
        return List.of("-device", "%s,drive=disk%d,bootindex=%d%s".formatted(device, index, index + 1, identity(disk)));
    }

    /** Proxmox's QEMU takes no locks unless it is told to, and {@link Disks} relies on them. A mirror needs the names. */
    List<String> locking() {
        return IntStream.range(0, machine.disks().size())
                .filter(i -> machine.disks().get(i).kind() == Kind.DISK)
                .boxed()
                .flatMap(i -> Stream.of(
                        "-set",
                        "drive.disk" + i + ".file.locking=on",
                        "-set",
                        "drive.disk" + i + ".node-name=" + QuorumDrive.nodeOf("disk" + i)))
                .toList();
    }

    /**
     * Where each controller goes. QEMU takes the lowest free slot, and the cards have fixed ones. A bridge is added only
     * if the machine could not start without it, so that no machine that runs today changes.
     */
    private Iterator<String> slots(List<String> all) {
        long needed = count(Bus.VIRTIO) + Math.min(count(Bus.SCSI), 1) + Math.ceilDiv(count(Bus.SATA), SATA_PORTS);
        int beforeCards = QemuCommand.FIRST_CARD_SLOT - (type.contains("i440fx") ? 3 : 2);
        // The panic device, USB and the agent's channel come after the disks.
        int most = machine.network().isEmpty() ? FREE_SLOTS - (machine.agent() ? 3 : 2) : beforeCards;
        if (needed > most) {
            all.addAll(List.of("-device", BRIDGE));
        }
        return IntStream.range(0, (int) needed)
                .mapToObj(i ->
                        needed <= most || i < beforeCards ? "" : ",bus=disks,addr=0x%x".formatted(i - beforeCards + 1))
                .iterator();
    }

    private long count(Bus bus) {
        return machine.disks().stream().filter(disk -> disk.bus() == bus).count();
    }

    String drive(int index, MachineDisk disk) {
        boolean isDisc = disk.kind() == Kind.CDROM;
        if (isDisc && missingDiscs.contains(disk.file())) {
            // QEMU refuses a virtio drive without a medium, and leaving it out would move the other devices.
            return "if=none,id=disk%d,%s,readonly=on"
                    .formatted(index, disk.bus() == Bus.VIRTIO ? "driver=null-co,size=0" : "media=cdrom");
        }
        // The format is always said: QEMU would guess it by what the machine itself wrote into the first block.
        return "if=none,id=disk%d,format=raw,file=%s,%s"
                .formatted(
                        index,
                        QemuCommand.escaped(volume.resolve(disk.file())),
                        isDisc ? "readonly=on" : "cache=writeback,aio=threads,discard=unmap");
    }

    private static String identity(MachineDisk disk) {
        return (disk.serial() == null ? "" : ",serial=" + QemuCommand.escaped(disk.serial()))
                + (disk.wwn() == null ? "" : ",wwn=" + disk.wwn());
    }
}
