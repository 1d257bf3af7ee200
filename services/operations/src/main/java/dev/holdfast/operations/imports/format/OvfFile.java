package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.view.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The description of a machine in the Open Virtualization Format (DSP0243), as VMware, VirtualBox and others export it. Where it
 * says nothing of the firmware, nothing is supposed: exporters leave it out for both.
 */
public final class OvfFile {

    /** Values of rasd:ResourceType, see CIM_ResourceAllocationSettingData. */
    private static final int PROCESSOR = 3;
    private static final int MEMORY = 4;
    private static final int ETHERNET = 10;
    private static final int DISK = 17;
    private static final Map<Integer, String> DEVICES = Map.of(
            14, "a floppy drive",
            15, "a CD drive",
            16, "a DVD drive",
            18, "a tape drive",
            21, "a serial port",
            22, "a parallel port",
            23, "a USB controller",
            35, "a sound card");

    private final String name;
    private final Xml envelope;
    private final Function<String, Optional<DiskImage>> disks;
    private final ForeignMachine machine;

    /** @param disks the image by the name that the description has for its file */
    private OvfFile(String name, Xml envelope, Function<String, Optional<DiskImage>> disks) {
        this.name = name;
        this.envelope = envelope;
        this.disks = disks;
        this.machine = new ForeignMachine(stem(name));
    }

    public static ForeignMachine read(String name, Xml envelope, Function<String, Optional<DiskImage>> disks) {
        return new OvfFile(name, envelope, disks).read();
    }

    /** The image of a file beside a description; it has to be in the same folder. */
    public static Function<String, Optional<DiskImage>> beside(Path file) {
        return href -> isPlain(href)
                ? Optional.of(file.toAbsolutePath().resolveSibling(href))
                        .filter(Files::isRegularFile)
                        .map(found -> DiskImage.of(found, ImageFormat.ofName(found)))
                : Optional.empty();
    }

    static boolean isPlain(String href) {
        return !href.isBlank() && !href.contains("/") && !href.contains("\\") && !href.equals("..") && !href.equals(".");
    }

    private ForeignMachine read() {
        List<Xml> systems = envelope.within("VirtualSystem").toList();
        if (systems.size() != 1) {
            throw Failure.badInput(name + ": describes " + systems.size() + " machines. Export each one separately");
        }
        Xml system = systems.getFirst();
        system.textOf("Name").or(() -> system.attribute("id")).ifPresent(found -> machine.name = found);
        machine.firmware = firmware(system);
        machine.windows = system.first("OperatingSystemSection").flatMap(this::isWindows).orElse(null);
        Xml hardware = system.first("VirtualHardwareSection")
                .orElseThrow(() -> Failure.badInput(name + ": has no VirtualHardwareSection, so it cannot be imported"));
        hardware.children().filter(item -> item.name().endsWith("Item")).forEach(this::item);
        return machine;
    }

    /** VMware: {@code <vmw:Config vmw:key="firmware" vmw:value="efi"/>}; VirtualBox: {@code <Firmware type="EFI"/>}. */
    private static Firmware firmware(Xml system) {
        Optional<String> said = system.within("Config")
                .filter(config -> config.attribute("key").filter("firmware"::equals).isPresent())
                .flatMap(config -> config.attribute("value").stream())
                .findFirst()
                .or(() -> system.within("Firmware").flatMap(firmware -> firmware.attribute("type").stream()).findFirst());
        return said.map(value -> value.toLowerCase(Locale.ROOT).startsWith("efi") ? Firmware.UEFI : Firmware.BIOS).orElse(null);
    }

    private Optional<Boolean> isWindows(Xml system) {
        return system.attribute("osType")
                .or(() -> system.textOf("OSType"))
                .or(() -> system.textOf("Description"))
                .map(type -> type.toLowerCase(Locale.ROOT).contains("windows"));
    }

    private void item(Xml item) {
        int type = (int) number("ResourceType", item.textOf("ResourceType").orElse("0"));
        String label = item.textOf("ElementName").or(() -> item.textOf("Caption")).orElse("item " + type);
        switch (type) {
            case PROCESSOR -> machine.cpus = Math.clamp(quantity(item), 1, 288);
            case MEMORY -> machine.memoryBytes = quantity(item) * Units.bytes(item.textOf("AllocationUnits").orElse("MegaBytes"))
                    .orElseThrow(() -> Failure.badInput("%s: AllocationUnits '%s' of the memory is unknown: must be for example"
                            .formatted(name, item.textOf("AllocationUnits").orElse("")) + " 'byte * 2^20'"));
            case ETHERNET -> machine.addCard(item.textOf("Address").orElse(null), null, false);
            case DISK -> disk(label, item);
            default -> Optional.ofNullable(DEVICES.get(type)).ifPresent(what -> machine.leaveOut(label, what));
        }
    }

    private long quantity(Xml item) {
        return number("VirtualQuantity", item.textOf("VirtualQuantity").orElse("1"));
    }

    /** From {@code ovf:/disk/ID} to the disk, from that to its file, and from that to where it lies. */
    private void disk(String label, Xml item) {
        String id = item.textOf("HostResource").orElse("").replaceFirst(".*/", "");
        Optional<Xml> disk = envelope.within("Disk").filter(each -> each.attribute("diskId").filter(id::equals).isPresent()).findFirst();
        Optional<String> reference = disk.flatMap(each -> each.attribute("fileRef"));
        if (disk.isEmpty() || reference.isEmpty()) {
            machine.leaveOut(label, "an empty disk, or one that is not in the export");
            return;
        }
        Optional<Xml> file = envelope.within("File")
                .filter(each -> each.attribute("id").equals(reference))
                .findFirst();
        String href = file.flatMap(each -> each.attribute("href")).orElse(reference.get());
        if (file.flatMap(each -> each.attribute("compression")).filter(how -> !how.equals("identity")).isPresent()
                || file.flatMap(each -> each.attribute("chunkSize")).isPresent()) {
            machine.refuse(label + ": " + href + " is compressed or split. Export the machine without compression or splitting");
            return;
        }
        disks.apply(href).ifPresentOrElse(
                image -> machine.disks.add(new ForeignMachine.Disk(label, image, null)),
                () -> machine.refuse("%s: its file '%s' is missing: it must be in the same folder, or in the archive"
                        .formatted(label, href)));
    }

    private long number(String field, String text) {
        if (!text.matches("[0-9]{1,12}")) {
            throw Failure.badInput("%s: %s '%s' must be a whole number".formatted(name, field, text));
        }
        return Long.parseLong(text);
    }

    private static String stem(String name) {
        return name.replaceFirst(".*/", "").replaceFirst("\\.[^.]*$", "");
    }
}
