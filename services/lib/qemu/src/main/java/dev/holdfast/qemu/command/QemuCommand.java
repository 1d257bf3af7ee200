package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The command line of a virtual machine: it follows from the specification and these places alone, so that it is the same
 * machine on every node. QEMU stays the process that the guard started: no option here lets it go into the background or
 * change its user, either of which would take the kernel's death signal from it (prctl(2)).
 *
 * @param guest   name of the guest
 * @param machine what it is
 * @param here    what this node gives it
 * @param missingDiscs files of the discs that this node cannot read: their drives stay empty
 * @param mtus    of its bridges on this node, by their names
 * @param generationId counts only if the machine has a uuid; null for a random one
 */
record QemuCommand(String guest, MachineSpec machine, Here here, Set<String> missingDiscs, Map<String, Integer> mtus,
                   String generationId) {

    QemuCommand(String guest, MachineSpec machine, Here here, Set<String> missingDiscs, String generationId) {
        this(guest, machine, here, missingDiscs, BridgeMtus.of(machine), generationId);
    }

    /** Slots of network cards: Linux names them by these, whatever else is added to the machine. */
    static final int FIRST_CARD_SLOT = 0x12;

    static final Path ANY_VOLUME = Path.of("/volume");

    /**
     * What differs from node to node.
     *
     * @param program  QEMU
     * @param type     versioned type of the machine
     * @param volume   folder of its disks
     * @param address  where forwarded ports are taken, IPv4
     * @param sockets  where it is spoken with
     * @param firmware code and variables of UEFI; {@code null} for BIOS
     * @param taps     the interfaces of cards that are on a bridge, by their index
     */
    record Here(Path program, String type, Path volume, String address, MachineSockets sockets, UefiFiles firmware,
                Map<Integer, String> taps) {}

    List<String> arguments() {
        List<String> all = new ArrayList<>(alike());
        if (hasVhost() && HardwareVirtualization.hasVhost()) {
            all.replaceAll(argument -> argument.startsWith("tap,id=net") ? argument + ",vhost=on" : argument);
        }
        if (hasIoThread()) {
            all.addAll(List.of("-object", "iothread,id=disks"));
            all.addAll(List.of("-global", "virtio-blk-pci.iothread=disks", "-global", "virtio-scsi-pci.iothread=disks"));
        }
        all.addAll(List.of("-qmp", server("unix:", here.sockets().copies())));
        all.addAll(List.of("-qmp", server("unix:", here.sockets().mirror())));
        all.addAll(disks().locking());
        return List.copyOf(all);
    }

    /** What {@link #likeness} is of. */
    private List<String> alike() {
        List<String> all = new ArrayList<>(List.of(
                here.program().toString(),
                "-name", "guest=%s,process=vm-%<s,debug-threads=on".formatted(guest),
                "-no-user-config", "-nodefaults",
                "-sandbox", "on,obsolete=deny,elevateprivileges=deny,spawn=deny,resourcecontrol=deny",
                "-machine", here.type() + ",accel=" + (isEmulated() ? "tcg" : "kvm")
                        + (machine.secureBoot() ? ",smm=on" : "") + (isWindows() ? ",hpet=off" : ""),
                "-cpu", ProcessorModels.argument(machine),
                "-smp", "%d,sockets=1,cores=%<d,threads=1".formatted(machine.cpus()),
                "-m", memory(),
                "-rtc", "base=" + (machine.clock() == MachineSpec.HardwareClock.LOCALTIME ? "localtime" : "utc")
                        + (isWindows() ? ",driftfix=slew" : "")));
        firmware(all);
        identity(all);
        tpm(all);
        all.addAll(disks().arguments());
        cards(all);
        // It says when the system inside has crashed.
        all.addAll(List.of("-device", "pvpanic-pci"));
        MachineSockets sockets = here.sockets();
        if (machine.agent()) {
            all.addAll(List.of(
                    "-device", "virtio-serial-pci",
                    "-chardev", server("socket,id=agent,path=", sockets.agent()),
                    "-device", "virtserialport,chardev=agent,name=org.qemu.guest_agent.0"));
        }
        all.addAll(List.of(
                "-qmp", server("unix:", sockets.monitor()),
                "-qmp", server("unix:", sockets.people()),
                "-serial", server("unix:", sockets.serial()),
                "-display", "none",
                "-vga", "std",
                "-vnc", "unix:" + escaped(sockets.screen()),
                // A mouse by place, not by movement: over VNC the pointers of both sides would part.
                "-device", "qemu-xhci", "-device", "usb-tablet"));
        return List.copyOf(all);
    }

    /** The machine alone, as a hash. QEMU itself takes a memory into a machine with one device more without a word. */
    String likeness() {
        return Likeness.hash(devices());
    }

    List<String> devices() {
        return devices(guest, machine, here.type(), missingDiscs, mtus, generationId);
    }

    /** The arguments as they would be on any node. */
    static List<String> devices(
            String guest, MachineSpec machine, String type, Set<String> missingDiscs, Map<String, Integer> mtus, String generationId) {
        Map<Integer, String> interfaces = new TreeMap<>();
        IntStream.range(0, machine.network().size()).forEach(card -> interfaces.put(card, "tap" + card));
        Here anywhere = new Here(
                Path.of("qemu"), type, ANY_VOLUME, "0.0.0.0", new MachineSockets(Path.of("/run")),
                machine.firmware() == MachineSpec.Firmware.UEFI ? new UefiFiles(Path.of("/code"), Path.of("/variables")) : null,
                interfaces);
        return new QemuCommand(guest, machine, anywhere, missingDiscs, mtus, generationId).alike();
    }

    /**
     * In a live migration, an emulating QEMU before 9.0 misses writes to a memory that is a multiple of 256 KiB
     * (cpu_physical_memory_sync_dirty_bitmap leaves the TLB alone). So a machine of a type that such a QEMU knows gets 8 KiB more.
     */
    private String memory() {
        long mib = machine.memoryBytes() >> 20;
        return isEmulated() && here.type().matches(".*-[1-8]\\.\\d+.*") ? (mib << 10) + 8 + "k" : mib + "M";
    }

    private boolean isEmulated() {
        return machine.accelerator() == MachineSpec.Accelerator.EMULATED;
    }

    private boolean isWindows() {
        return machine.os() == MachineSpec.Os.WINDOWS;
    }

    private DiskOptions disks() {
        return new DiskOptions(machine, here.type(), here.volume(), missingDiscs);
    }

    private void identity(List<String> all) {
        if (machine.uuid() != null) {
            all.addAll(List.of(
                    "-uuid", machine.uuid(), "-device", "vmgenid,guid=" + (generationId == null ? "auto" : generationId)));
        }
        if (machine.serial() != null) {
            all.addAll(List.of("-smbios", "type=1,serial=" + escaped(machine.serial())));
        }
    }

    private void tpm(List<String> all) {
        if (machine.tpm()) {
            all.addAll(List.of(
                    "-chardev", "socket,id=swtpm,path=" + escaped(here.sockets().tpm()),
                    "-tpmdev", "emulator,id=tpm,chardev=swtpm",
                    "-device", "tpm-crb,tpmdev=tpm"));
        }
    }

    private void firmware(List<String> all) {
        if (here.firmware() != null) {
            all.addAll(List.of(
                    "-drive", "if=pflash,unit=0,format=raw,readonly=on,file=" + escaped(here.firmware().code()),
                    "-drive", "if=pflash,unit=1,format=raw,file=" + escaped(here.firmware().variables())));
        }
        if (machine.secureBoot()) {
            // Only the firmware may write its variables, or the system could replace the keys.
            all.addAll(List.of("-global", "driver=cfi.pflash01,property=secure,value=on"));
        }
    }

    private void cards(List<String> all) {
        List<Integer> slots = machine.cardSlots();
        for (int i = 0; i < machine.network().size(); i++) {
            MachineNetwork card = machine.network().get(i);
            all.addAll(List.of("-netdev", card.bridge() == null
                    ? "user,id=net%d,%s".formatted(i, forwarded(card))
                    : "tap,id=net%d,ifname=%s,script=no,downscript=no".formatted(i, here.taps().get(i))));
            String model = switch (card.model()) {
                case VIRTIO -> "virtio-net-pci" + hostMtu(card) + queueReset(card);
                case E1000E -> "e1000e";
                case E1000 -> "e1000";
            };
            // Without a file to boot from the network, which is a package of its own.
            all.addAll(List.of("-device", "%s,netdev=net%d,mac=%s,addr=0x%x,romfile="
                    .formatted(model, i, card.mac() == null ? mac(guest, slots.get(i)) : card.mac(), FIRST_CARD_SLOT + slots.get(i))));
        }
    }

    /**
     * QEMU 7.2 aborts when a mirror is put below a disk that has one ("qemu_mutex_unlock_impl: Operation not permitted"). QEMU 10 no
     * longer has that lock, and no older one starts a machine of its types.
     */
    private boolean hasIoThread() {
        return Boolean.TRUE.equals(machine.ioThread()) && here.type().matches(".*-\\d\\d\\..*");
    }

    private boolean hasVhost() {
        return Boolean.TRUE.equals(machine.vhost()) && !isEmulated();
    }

    /**
     * Types from 7.2 on offer this feature, and the vhost of Linux has it only from 6.2 on. A machine that had accepted it could not
     * migrate to a host with an older kernel.
     */
    private String queueReset(MachineNetwork card) {
        return hasVhost() && card.bridge() != null && here.type().matches(".*-(7\\.2|[89]\\.|\\d\\d\\.).*") ? ",queue_reset=off" : "";
    }

    /** Nothing for the usual one. */
    private String hostMtu(MachineNetwork card) {
        int mtu = card.bridge() == null ? BridgeMtus.USUAL : mtus.get(card.bridge());
        return mtu == BridgeMtus.USUAL ? "" : ",host_mtu=" + mtu;
    }

    /** Restricted: the machine would otherwise reach what listens on the node's loopback, its broker among it. */
    private String forwarded(MachineNetwork card) {
        StringBuilder ports = new StringBuilder("restrict=on");
        card.forward().forEach((outside, inside) ->
                ports.append(",hostfwd=tcp:%s:%s-:%d".formatted(here.address(), outside, inside)));
        return ports.toString();
    }

    /** Of a card that has none in the specification: the same on every node, and another for every guest. */
    static String mac(String guest, int card) {
        byte[] hash = HexFormat.of().parseHex(hash(guest + "/" + card));
        return "52:54:00:%02x:%02x:%02x".formatted(hash[0], hash[1], hash[2]);
    }

    private static String server(String prefix, Path socket) {
        return prefix + escaped(socket) + ",server=on,wait=off";
    }

    /** A comma ends a value, two are one in it. */
    static String escaped(Object value) {
        return value.toString().replace(",", ",,");
    }

    static String hash(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }
}
