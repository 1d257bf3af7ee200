package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.operations.imports.TextFile;
import dev.holdfast.view.Failure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The configuration of a machine of Proxmox VE, {@code /etc/pve/qemu-server/VMID.conf}; see qm.conf(5). */
public final class ProxmoxFile {

    /** One option of {@code agent}, as the versions of Proxmox call it. */
    private static final List<String> FREEZE = List.of("freeze-fs", "freeze-fs-on-backup", "guest-fsfreeze");

    /** Proxmox's own records, and settings that say what holds here anyway. */
    private static final Pattern NO_LOSS = Pattern.compile(
            "(meta|digest|vmgenid|vmstatestorage|parent): .*|(numa|balloon|protection|template): 0|(onboot|kvm|acpi|tablet): 1|vga: std");

    /** What it has and does not come along, by its name without the number. */
    private static final Map<String, String> MEANINGS = Map.ofEntries(
            Map.entry("usb", "a USB device of its old host"),
            Map.entry("hostpci", "a PCI device of its old host, which only that host can pass through"),
            Map.entry("serial", "a serial port"),
            Map.entry("parallel", "a parallel port"),
            Map.entry("virtiofs", "a folder of its old host"),
            Map.entry("audio", "a sound card"),
            Map.entry("args", "further options for QEMU"),
            Map.entry("hookscript", "a Proxmox hook script"),
            Map.entry("unused", "a disk that is not attached"),
            Map.entry("startup", "the start order"),
            Map.entry("balloon", "memory ballooning"),
            Map.entry("vga", "its graphics card. It gets a standard one"),
            Map.entry("ipconfig", "an address that cloud-init set"));

    /** Their values may be secret, and the guest's file repeats what is left out. */
    private static final Set<String> NOT_QUOTED = Set.of("cipassword", "sshkeys", "description");

    private final ProxmoxSettings settings;
    private final Values values;
    private final ForeignMachine machine;

    private ProxmoxFile(Path file) {
        this.settings = new ProxmoxSettings(file.toString(), TextFile.read(file));
        this.values = new Values(file.toString());
        this.machine = new ForeignMachine(settings.take("name").orElse("vm-" + stem(file)));
    }

    /** @throws Failure if it is none, or a disk of it is not found */
    public static ForeignMachine read(Path file, DiskFiles files) {
        return new ProxmoxFile(file).read(files);
    }

    /** The number of the machine, if the file still has its name. */
    public static Optional<String> vmid(Path file) {
        return Optional.of(stem(file)).filter(stem -> stem.matches("[0-9]{1,9}"));
    }

    private ForeignMachine read(DiskFiles files) {
        if (settings.unread().containsKey("rootfs")) {
            throw Failure.badInput(values.source() + ": describes a container, not a virtual machine. Add its service as a guest instead");
        }
        if (!settings.unread().containsKey("memory") && settings.numbered(ProxmoxDevices.DISK).isEmpty()) {
            throw Failure.badInput(values.source() + ": not a Proxmox configuration. It has no memory line and no disk line such as"
                    + " 'scsi0: local:100/vm-100-disk-0.qcow2'");
        }
        settings.take("arch").ifPresent(machine::requirePc);
        requireShutDown();
        size();
        processor();
        system();
        agent();
        identity();
        new ProxmoxDevices(settings, values, files, machine).read();
        sections();
        settings.unread().forEach(this::leaveOut);
        return machine;
    }

    private void requireShutDown() {
        String lock = settings.unread().getOrDefault("lock", "").toLowerCase(Locale.ROOT);
        if (lock.startsWith("suspend") || settings.take("vmstate").isPresent()) {
            machine.refuse("it is hibernated, and its saved memory would be lost. Resume it and shut it down first");
        } else if (lock.matches("create|clone|migrate|rollback")) {
            machine.refuse("it has 'lock: " + lock + "', so its disks may be incomplete. Wait for that task, or run 'qm unlock'");
        }
    }

    private void size() {
        Map<String, String> memory = settings.takeOptions("memory", "current");
        machine.memoryBytes = values.bytes("memory", take(memory, "current").orElse("512"), "MiB");
        leaveOutRest(machine, "memory", memory);
        int sockets = values.cpus("sockets", settings.take("sockets").or(() -> settings.take("smp")).orElse("1"));
        int all = sockets * values.cpus("cores", settings.take("cores").orElse("1"));
        machine.cpus = settings.take("vcpus").map(text -> values.cpus("vcpus", text)).orElse(all);
        if (sockets > 1) {
            machine.leaveOut("sockets", "its " + sockets + " sockets. All its cores are in one");
        }
    }

    private void processor() {
        Map<String, String> options = settings.takeOptions("cpu", "cputype");
        List<String> flags = take(options, "flags").map(text -> List.of(text.split(";"))).orElse(List.of());
        take(options, "cputype")
                .or(() -> Optional.of("kvm64").filter(_ -> !flags.isEmpty()))
                .ifPresent(model -> machine.keepCpu(model, flags));
        leaveOutRest(machine, "cpu", options);
    }

    private void system() {
        String bios = values.word("bios", settings.take("bios").orElse("seabios"), "seabios", "ovmf");
        machine.firmware = bios.equals("ovmf") ? Firmware.UEFI : Firmware.BIOS;
        String system = settings.take("ostype").orElse("other").toLowerCase(Locale.ROOT);
        if (!system.matches("other|l2[46]|solaris|wxp|w2k[38]?|wvista|win\\d+")) {
            throw values.refusal("ostype", system, "one that Proxmox knows, for example l26, win11 or other");
        }
        machine.windows = system.equals("other") ? null : system.startsWith("w");
        machine.localTime = settings.take("localtime").map(text -> values.flag("localtime", text)).orElse(system.startsWith("w"));
        Map<String, String> type = settings.takeOptions("machine", "type");
        machine.type = take(type, "type").orElse("pc").replaceFirst("(?i)(\\+pve\\d+)?(\\.pxe)?$", "");
        leaveOutRest(machine, "machine", type);
    }

    private void agent() {
        Map<String, String> options = settings.takeOptions("agent", "enabled");
        machine.agent = values.flag("agent", take(options, "enabled").orElse("0"));
        for (String name : FREEZE) {
            machine.freeze &= values.flag("agent: " + name, take(options, name).orElse("1"));
        }
        if (values.word("agent: type", take(options, "type").orElse("virtio"), "virtio", "isa").equals("isa")) {
            machine.agent = false;
            machine.leaveOut("agent", "its agent on a serial port (type=isa). Here the agent must listen on virtio");
        }
        leaveOutRest(machine, "agent", options);
    }

    private void identity() {
        Map<String, String> options = settings.takeOptions("smbios1", "uuid");
        machine.uuid = take(options, "uuid").map(text -> values.uuid("smbios1: uuid", text)).orElse(null);
        if (values.flag("smbios1: base64", take(options, "base64").orElse("0"))) {
            options.replaceAll(this::decoded);
        }
        machine.serial = options.remove("serial");
        leaveOutRest(machine, "smbios1", options);
    }

    private String decoded(String name, String text) {
        try {
            return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException other) {
            throw values.refusal("smbios1: " + name, text, "in base64, as base64=1 says");
        }
    }

    private void sections() {
        List<String> snapshots = settings.sections().stream().filter(name -> !name.matches("(?i)pending|special:.*")).toList();
        if (!snapshots.isEmpty() || settings.unread().containsKey("parent")) {
            machine.leaveOut("snapshots", "only the current state is imported");
        }
        if (settings.sections().stream().anyMatch("pending"::equalsIgnoreCase)) {
            machine.leaveOut("[PENDING]", "changes that Proxmox had not applied yet");
        }
    }

    private void leaveOut(String name, String value) {
        if (!NO_LOSS.matcher(name + ": " + value).matches()) {
            machine.leaveOut(name, MEANINGS.getOrDefault(name.replaceFirst("\\d+$", ""), "a setting that has no counterpart here")
                    + (NOT_QUOTED.contains(name) ? "" : " (" + value + ")"));
        }
    }

    static Optional<String> take(Map<String, String> options, String name) {
        return Optional.ofNullable(options.remove(name));
    }

    /** Names the options of a setting that nobody has taken. */
    static void leaveOutRest(ForeignMachine machine, String setting, Map<String, String> options) {
        if (!options.isEmpty()) {
            machine.leaveOut(setting, options.entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")));
        }
    }

    private static String stem(Path file) {
        return file.getFileName().toString().replaceFirst("\\.[^.]*$", "");
    }
}
