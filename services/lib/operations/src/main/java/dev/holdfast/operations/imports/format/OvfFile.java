package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.view.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private static final int LOGICAL_DISK = 31;
    /** Controllers of disks, and the graphics card: every machine here has its own. */
    private static final Set<Integer> NO_LOSS = Set.of(5, 6, 20, 24);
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
    private final Values values;

    /** @param disks the image by the name that the description has for its file */
    private OvfFile(String name, Xml envelope, Function<String, Optional<DiskImage>> disks) {
        this.name = name;
        this.envelope = envelope;
        this.disks = disks;
        this.values = new Values(name);
        this.machine = new ForeignMachine(stem(name));
    }

    public static ForeignMachine read(String name, Xml envelope, Function<String, Optional<DiskImage>> disks) {
        return new OvfFile(name, envelope, disks).read();
    }

    /** The image of a file beside a description; it has to be in the same folder. */
    public static Function<String, Optional<DiskImage>> beside(Path file, DiskFiles files) {
        return href -> isPlain(href)
                ? Optional.of(file.toAbsolutePath().resolveSibling(href))
                        .filter(Files::isRegularFile)
                        .map(found -> files.image(found, null))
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
        system.first("OperatingSystemSection").ifPresent(this::operatingSystem);
        OvfExtensions extensions = new OvfExtensions(system, values, machine);
        extensions.read();
        List<Xml> items = new OvfItems(envelope, system, machine).chosen();
        items.forEach(this::item);
        List<Xml> cards = items.stream().filter(item -> type(item) == ETHERNET).toList();
        for (int i = 0; i < cards.size(); i++) {
            Xml card = cards.get(i);
            extensions.addCard(i, card(card), values.flag("AutomaticAllocation", card.textOf("AutomaticAllocation").orElse("true")));
        }
        inBootOrder(items.stream().filter(item -> type(item) == DISK || type(item) == LOGICAL_DISK).toList(), extensions.bootOrder())
                .forEach(disk -> disk(label(disk), disk, bus(disk, items)));
        if (items.stream().map(this::type).filter(type -> type == PROCESSOR || type == MEMORY).distinct().count() < 2) {
            machine.notes.add("the source lacks its memory or its processors. Check 'memory' and 'cpus'");
        }
        if (system.all("ProductSection").stream().anyMatch(product -> product.first("Property").isPresent())) {
            machine.leaveOut("ProductSection", "its properties, such as addresses and passwords. Set them inside the machine");
        }
        return machine;
    }

    private void operatingSystem(Xml section) {
        section.attribute("osType").or(() -> section.textOf("OSType")).or(() -> section.textOf("Description"))
                .map(type -> type.toLowerCase(Locale.ROOT))
                .filter(type -> !type.matches("other(guest)?_?(64)?"))
                .ifPresent(type -> {
                    machine.windows = type.startsWith("win") || type.contains("windows");
                    if (type.matches("arm.*|.*(arm32|arm64|aarch64).*")) {
                        machine.requirePc("ARM (" + type + ")");
                    }
                });
    }

    private int type(Xml item) {
        return (int) values.number("ResourceType", item.textOf("ResourceType").orElse("0"));
    }

    private String label(Xml item) {
        return item.textOf("ElementName").or(() -> item.textOf("Caption")).orElse("item " + type(item));
    }

    private static String subtype(Xml item) {
        return item.textOf("ResourceSubType").orElse("").toLowerCase(Locale.ROOT);
    }

    private void item(Xml item) {
        String quantity = item.textOf("VirtualQuantity").orElse("1");
        switch (type(item)) {
            case PROCESSOR -> machine.cpus = values.cpus("VirtualQuantity", quantity);
            // Exporters mean powers of two by KB, MB and GB.
            case MEMORY -> machine.memoryBytes = values.bytes("memory", quantity,
                    item.textOf("AllocationUnits").orElse("MB").replaceFirst("(?i)^([kmgt])b$", "$1"));
            case ETHERNET, DISK, LOGICAL_DISK -> { }
            default -> {
                if (subtype(item).contains("tpm")) {
                    machine.tpm = new ForeignMachine.State(label(item), null, "");
                } else if (!NO_LOSS.contains(type(item))) {
                    machine.leaveOut(label(item), DEVICES.getOrDefault(type(item), "a device that has no counterpart here"));
                }
            }
        }
    }

    private ForeignMachine.Card card(Xml item) {
        return new ForeignMachine.Card(label(item), item.textOf("Address").orElse(null), item.textOf("Connection").orElse(null),
                item.textOf("ResourceSubType").orElse(null), null);
    }

    /** Those that are named first; the others by controller, and by their place on it. */
    private List<Xml> inBootOrder(List<Xml> items, List<String> named) {
        List<Optional<String>> controllers = items.stream().map(item -> item.textOf("Parent")).distinct().toList();
        return items.stream()
                .sorted(Comparator.comparing((Xml item) -> named.indexOf(item.textOf("InstanceID").orElse("")), Integer::compareUnsigned)
                        .thenComparing(item -> controllers.indexOf(item.textOf("Parent")))
                        .thenComparing(item -> values.number("AddressOnParent", item.textOf("AddressOnParent").orElse("0"))))
                .toList();
    }

    private static MachineDisk.Bus bus(Xml disk, List<Xml> items) {
        Optional<String> parent = disk.textOf("Parent");
        String controller = items.stream().filter(item -> parent.isPresent() && item.textOf("InstanceID").equals(parent))
                .map(OvfFile::subtype).findFirst().orElse("");
        return controller.contains("ahci") ? MachineDisk.Bus.SATA : controller.matches("virtio.?scsi") ? MachineDisk.Bus.SCSI : null;
    }

    /** From {@code ovf:/disk/ID} to the disk, from that to its file, and from that to where it lies. */
    private void disk(String label, Xml item, MachineDisk.Bus bus) {
        String resource = item.textOf("HostResource").orElse("");
        String id = resource.replaceFirst(".*/", "");
        Optional<Xml> disk = envelope.within("Disk").filter(each -> each.attribute("diskId").filter(id::equals).isPresent()).findFirst();
        Optional<String> reference = resource.contains("/file/") ? Optional.of(id) : disk.flatMap(each -> each.attribute("fileRef"));
        if (disk.flatMap(each -> each.attribute("parentRef")).isPresent()) {
            machine.refuse(label + ": holds only the changes to another disk. Export the machine without delta disks");
            return;
        }
        if (reference.isEmpty()) {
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
                image -> machine.disks.add(new ForeignMachine.Disk(label, image, bus)),
                () -> machine.refuse("%s: its file '%s' is missing: it must be in the same folder, or in the archive"
                        .formatted(label, href)));
    }

    private static String stem(String name) {
        return name.replaceFirst(".*/", "").replaceFirst("\\.[^.]*$", "");
    }
}
