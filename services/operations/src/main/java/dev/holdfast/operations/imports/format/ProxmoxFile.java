package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.operations.imports.TextFile;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The configuration of a machine of Proxmox VE, {@code /etc/pve/qemu-server/VMID.conf}; see qm.conf(5). */
public final class ProxmoxFile {

    private static final Pattern LINE = Pattern.compile("\\s*([A-Za-z][A-Za-z0-9_-]*)\\s*:\\s*(.*?)\\s*");
    private static final Pattern DISK = Pattern.compile("(scsi|virtio|sata|ide)\\d+");
    private static final Pattern CARD = Pattern.compile("net\\d+");
    private static final Pattern MAC = Pattern.compile("([0-9A-Fa-f]{2}:){5}[0-9A-Fa-f]{2}");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    /** One option of {@code agent}, as the versions of Proxmox call it. */
    private static final List<String> FREEZE = List.of("freeze-fs", "freeze-fs-on-backup", "guest-fsfreeze");
    private static final Pattern OFF = Pattern.compile("(?i)0|off|no|false");

    /** What it has and does not come along, by the beginning of its name. */
    private static final Map<String, String> DEVICES = Map.of(
            "usb", "a USB device of its old host",
            "hostpci", "a PCI device of its old host, which only that host can pass through",
            "tpmstate", "its TPM and the keys in it. Turn off BitLocker, or have the recovery key ready",
            "serial", "a serial port",
            "parallel", "a parallel port",
            "virtiofs", "a folder of its old host",
            "audio", "a sound card",
            "args", "further options for QEMU",
            "hookscript", "a Proxmox hook script",
            "unused", "a disk that is not attached");

    private final Path file;
    private final Map<String, String> settings;
    private final DiskFiles files;
    private final ForeignMachine machine;

    private ProxmoxFile(Path file, String text, DiskFiles files) {
        this.file = file;
        this.settings = settings(text);
        this.files = files;
        this.machine = new ForeignMachine(settings.getOrDefault("name", "vm-" + stem(file)));
    }

    /** @throws Failure if it is none, or a disk of it is not found */
    public static ForeignMachine read(Path file, DiskFiles files) {
        return new ProxmoxFile(file, TextFile.read(file), files).read();
    }

    /** The number of the machine, if the file still has its name. */
    public static Optional<String> vmid(Path file) {
        return Optional.of(stem(file)).filter(stem -> NUMBER.matcher(stem).matches());
    }

    /** Only what stands before the first section: the others are snapshots, and what is pending. */
    private static Map<String, String> settings(String text) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String line : text.lines().toList()) {
            if (line.strip().startsWith("[")) {
                break;
            }
            Matcher setting = LINE.matcher(line);
            if (!line.strip().startsWith("#") && setting.matches()) {
                settings.put(setting.group(1), setting.group(2));
            }
        }
        return settings;
    }

    private ForeignMachine read() {
        if (!settings.containsKey("memory") && settings.keySet().stream().noneMatch(name -> DISK.matcher(name).matches())) {
            throw Failure.badInput(file + ": not a Proxmox configuration. It has no memory line and no disk line such as"
                    + " 'scsi0: local:100/vm-100-disk-0.qcow2'");
        }
        machine.memoryBytes = number("memory", options("memory").getOrDefault("current", first("memory")), 512) << 20;
        machine.cpus = (int) Math.min(288, number("cores", first("cores"), 1) * number("sockets", first("sockets"), 1));
        // Without the line it is SeaBIOS.
        machine.firmware = "ovmf".equals(first("bios")) ? Firmware.UEFI : Firmware.BIOS;
        String system = first("ostype");
        machine.windows = system == null || system.equals("other") ? null : system.startsWith("w");
        machine.agent = "1".equals(options("agent").getOrDefault("enabled", first("agent")));
        machine.freeze = FREEZE.stream().map(name -> options("agent").getOrDefault(name, "1")).noneMatch(OFF.asMatchPredicate());
        machine.localTime = settings.containsKey("localtime") ? "1".equals(first("localtime")) : Boolean.TRUE.equals(machine.windows);
        bootOrder().forEach(this::disk);
        settings.keySet().stream().filter(name -> CARD.matcher(name).matches()).sorted().forEach(this::card);
        settings.keySet().forEach(this::device);
        return machine;
    }

    /** Disks in the order in which they are tried, those that are not named behind them. */
    private List<String> bootOrder() {
        List<String> disks = new ArrayList<>();
        String order = options("boot").getOrDefault("order", settings.getOrDefault("bootdisk", ""));
        Arrays.stream(order.split("[;\\s]+")).forEach(disks::add);
        settings.keySet().stream().sorted().forEach(disks::add);
        return disks.stream().filter(name -> DISK.matcher(name).matches() && settings.containsKey(name)).distinct().toList();
    }

    private void disk(String label) {
        Map<String, String> options = options(label);
        String volume = options.getOrDefault("file", first(label));
        if (volume.contains("cloudinit")) {
            machine.leaveOut(label, "the cloud-init drive. Its settings from the first boot are kept");
        } else if ("cdrom".equals(options.get("media"))) {
            machine.leaveOut(label, "a CD drive" + (volume.equals("none") ? "" : " with " + volume));
        } else {
            files.find(label, volume).ifPresentOrElse(found -> add(label, found, options), () -> machine.refuse(
                    "%s: %s is a Proxmox volume. Run this on a Proxmox node, or give its path with --disk %s=FILE"
                            .formatted(label, volume, label)));
        }
    }

    private void add(String label, Path found, Map<String, String> options) {
        boolean device = found.startsWith("/dev");
        ImageFormat format = device || "raw".equals(options.get("format")) ? ImageFormat.RAW
                : "qcow2".equals(options.get("format")) ? ImageFormat.QCOW2 : ImageFormat.ofName(found);
        machine.disks.add(new ForeignMachine.Disk(label, DiskImage.of(found, format), bus(label)));
    }

    private Bus bus(String label) {
        boolean scsi = label.startsWith("scsi") && settings.getOrDefault("scsihw", "lsi").startsWith("virtio");
        return scsi ? Bus.SCSI : label.startsWith("virtio") ? Bus.VIRTIO : null;
    }

    private void card(String label) {
        Map<String, String> options = options(label);
        String mac = options.values().stream().filter(value -> MAC.matcher(value).matches()).findFirst().orElse(null);
        machine.addCard(mac, options.get("bridge"), options.containsKey("virtio") || "virtio".equals(options.get("model")));
        if (options.containsKey("tag")) {
            machine.leaveOut(label, "VLAN " + options.get("tag") + ": use a bridge in that VLAN");
        }
    }

    private void device(String label) {
        DEVICES.forEach((name, what) -> {
            if (label.matches(name + "\\d*")) {
                machine.leaveOut(label, what + " (" + settings.get(label) + ")");
            }
        });
        if (label.startsWith("efidisk")) {
            machine.leaveOut(label, "its UEFI variables. It boots from EFI/BOOT/BOOTX64.EFI on its disk");
        }
        if (label.equals("parent")) {
            machine.leaveOut("snapshots", "only the current state is imported");
        }
    }

    /** What stands before the first comma; null if there is no such setting. */
    private String first(String name) {
        String value = settings.get(name);
        return value == null ? null : value.split(",", 2)[0].strip();
    }

    /** The parts of a setting that have a name of their own. */
    private Map<String, String> options(String name) {
        Map<String, String> options = new HashMap<>();
        for (String part : settings.getOrDefault(name, "").split(",")) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                options.put(part.substring(0, equals).strip().toLowerCase(Locale.ROOT), part.substring(equals + 1).strip());
            }
        }
        return options;
    }

    private long number(String field, String value, long usual) {
        if (value == null) {
            return usual;
        }
        if (!NUMBER.matcher(value).matches()) {
            throw Failure.badInput("%s: %s '%s' must be a whole number".formatted(file, field, value));
        }
        return Long.parseLong(value);
    }

    private static String stem(Path file) {
        return file.getFileName().toString().replaceFirst("\\.[^.]*$", "");
    }
}
