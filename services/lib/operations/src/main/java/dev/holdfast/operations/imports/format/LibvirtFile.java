package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineSpec.Firmware;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The description of a machine by libvirt, as {@code virsh dumpxml NAME} writes it; see libvirt.org/formatdomain.html. */
public final class LibvirtFile {

    /** Elements that are read, or that only tell libvirt how to manage the machine. */
    private static final Set<String> NO_LOSS = Set.of(
            "name", "uuid", "hwuuid", "genid", "metadata", "memory", "currentMemory", "vcpu", "os", "sysinfo", "features", "cpu", "clock",
            "on_poweroff", "on_reboot", "on_crash", "pm", "devices", "resource", "seclabel", "iothreads");
    private static final Set<String> NO_LOSS_OF_OS = Set.of("type", "loader", "nvram", "firmware", "boot", "bootmenu", "smbios");
    private static final Set<String> NO_LOSS_OF_FEATURES = Set.of("acpi", "apic", "pae", "hyperv", "smm", "vmport");

    private final Xml domain;
    private final DiskFiles files;
    private final Values values;
    private final ForeignMachine machine;

    private LibvirtFile(Path file, Xml domain, DiskFiles files) {
        this.domain = domain;
        this.files = files;
        this.values = new Values(file.toString());
        this.machine = new ForeignMachine(domain.textOf("name").orElse("machine"));
    }

    /** @throws Failure if a disk of it is not found, or a number in it is none */
    public static ForeignMachine read(Path file, Xml domain, DiskFiles files) {
        return new LibvirtFile(file, domain, files).read();
    }

    private ForeignMachine read() {
        size();
        machine.firmware = Firmware.BIOS;
        domain.first("os").ifPresent(this::boot);
        clock();
        machine.windows = domain.within("os")
                .flatMap(os -> os.attribute("id").stream())
                .findFirst()
                .map(id -> id.contains("microsoft"))
                .orElse(domain.first("features", "hyperv").isPresent() ? Boolean.TRUE : null);
        machine.uuid = domain.textOf("hwuuid").or(() -> domain.textOf("uuid")).map(text -> values.uuid("uuid", text)).orElse(null);
        domain.all("sysinfo").stream().flatMap(Xml::children).forEach(this::smbios);
        domain.first("devices").ifPresent(devices -> new LibvirtDevices(devices, values, files, machine).read());
        domain.first("features").ifPresent(features -> leaveOutRest(machine, "features", features, NO_LOSS_OF_FEATURES));
        leaveOutRest(machine, "domain", domain, NO_LOSS);
        return machine;
    }

    private void size() {
        domain.first("memory").or(() -> domain.first("currentMemory")).ifPresentOrElse(
                memory -> machine.memoryBytes = bytes(memory),
                () -> machine.notes.add("the source does not say how much memory it has. Check 'memory'"));
        if (domain.first("currentMemory").filter(current -> bytes(current) < machine.memoryBytes).isPresent()) {
            machine.leaveOut("currentMemory", "memory ballooning. It gets all of its memory");
        }
        machine.cpus = values.cpus("vcpu", domain.attributeOf("vcpu", "current").or(() -> domain.textOf("vcpu")).orElse("1"));
        domain.first("cpu").ifPresent(this::processor);
    }

    /** With host-model, libvirt chooses a model anew on each host, as we do once. */
    private void processor(Xml cpu) {
        List<String> features = cpu.all("feature").stream()
                .filter(feature -> !feature.has("policy", "optional"))
                .map(feature -> (feature.has("policy", "disable") || feature.has("policy", "forbid") ? "-" : "+")
                        + feature.attribute("name").orElse(""))
                .toList();
        if (cpu.has("mode", "host-passthrough") || cpu.has("mode", "maximum")) {
            machine.keepCpu("host", features);
        } else if (!cpu.has("mode", "host-model")) {
            cpu.textOf("model").ifPresent(model -> machine.keepCpu(model, features));
        }
        leaveOutRest(machine, "cpu", cpu, Set.of("model", "vendor", "feature"));
    }

    private long bytes(Xml memory) {
        return values.bytes(memory.name(), memory.text(), memory.attribute("unit").orElse("KiB"));
    }

    private void clock() {
        String offset = values.word("clock offset", domain.attributeOf("clock", "offset").orElse("utc"),
                "utc", "localtime", "timezone", "variable", "absolute");
        machine.localTime = offset.matches("localtime|timezone") || domain.attributeOf("clock", "basis").equals(Optional.of("localtime"));
        if (!offset.matches("utc|localtime")) {
            machine.leaveOut("clock", "its own offset (" + offset + "). It follows the clock of its node");
        }
    }

    /** libvirt says UEFI in two ways, and means a BIOS where it says nothing. */
    private void boot(Xml os) {
        os.attributeOf("type", "arch").ifPresent(machine::requirePc);
        os.textOf("type").filter(type -> !type.equalsIgnoreCase("hvm")).ifPresent(type -> machine.refuse(
                "its os type is " + type + ", not hvm, so it does not boot from a disk. Install its system anew with 'holdfast guest create'"));
        machine.type = os.attributeOf("type", "machine").orElse("pc");
        boolean asked = values.word("os firmware", os.attribute("firmware").orElse("bios"), "bios", "efi").equals("efi");
        if (asked || os.first("loader").filter(loader -> loader.has("type", "pflash") || loader.text().matches("(?i).*ovmf.*")).isPresent()) {
            machine.firmware = Firmware.UEFI;
            machine.secureBoot = isSecure(os);
            os.first("nvram").ifPresent(this::uefiVariables);
        }
        if (os.first("boot").filter(boot -> boot.has("dev", "network")).isPresent()) {
            machine.leaveOut("boot", "booting from the network");
        }
        leaveOutRest(machine, "os", os, NO_LOSS_OF_OS);
    }

    /** Firmware that can check signatures does so only with enrolled keys (libvirt.org/kbase/secureboot.html). */
    private boolean isSecure(Xml os) {
        return feature(os, "enrolled-keys")
                .or(() -> os.attributeOf("nvram", "template").map(file -> file.matches(".*([.-]ms[.-]|secboot)[^/]*")))
                .or(() -> feature(os, "secure-boot"))
                .or(() -> os.attributeOf("loader", "secure").map(text -> values.flag("loader secure", text)))
                .orElse(os.textOf("loader").orElse("").contains(".ms."));
    }

    private Optional<Boolean> feature(Xml os, String name) {
        return os.within("feature").filter(each -> each.has("name", name)).findFirst()
                .flatMap(each -> each.attribute("enabled"))
                .map(text -> values.flag(name, text));
    }

    private void uefiVariables(Xml nvram) {
        ImageFormat format = ImageFormat.ofDriver("nvram", nvram.attribute("format").orElse("raw"));
        Optional<Path> file = files.given("nvram")
                .or(() -> files.find("nvram", nvram.attributeOf("source", "file").orElse(nvram.text())).filter(Files::isReadable));
        machine.uefiVariables = new ForeignMachine.State("nvram", file.map(found -> files.image(found, format)).orElse(null), "--disk nvram=FILE");
    }

    private void smbios(Xml block) {
        for (Xml entry : block.name().equals("entry") ? List.of(block) : block.all("entry")) {
            String name = (block.name() + " " + entry.attribute("name").orElse("")).strip();
            switch (name) {
                case "system serial" -> machine.serial = entry.text();
                case "system uuid" -> machine.uuid = values.uuid("sysinfo uuid", entry.text());
                default -> machine.leaveOut("sysinfo", name);
            }
        }
    }

    /** Names the children that are not among the known ones. */
    static void leaveOutRest(ForeignMachine machine, String label, Xml parent, Set<String> known) {
        String rest = parent.children().map(Xml::name).filter(name -> !known.contains(name)).distinct()
                .map(name -> "<" + name + ">").collect(Collectors.joining(", "));
        if (!rest.isEmpty()) {
            machine.leaveOut(label, rest);
        }
    }
}
