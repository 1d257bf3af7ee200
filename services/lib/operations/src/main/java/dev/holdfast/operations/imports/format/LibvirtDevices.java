package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineDisk.Bus;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the devices of a libvirt domain into its machine. */
record LibvirtDevices(Xml devices, Values values, DiskFiles files, ForeignMachine machine) {

    private static final Map<String, String> MEANINGS = Map.of(
            "hostdev", "a device of its old host, which only that host can pass through",
            "redirdev", "a USB device redirected from a viewer",
            "filesystem", "a folder of its old host",
            "sound", "a sound card",
            "smartcard", "a smart card",
            "serial", "a serial port",
            "video", "its graphics card. It gets a standard one",
            "memballoon", "memory ballooning",
            "shmem", "memory that it shared with its old host");

    private static final Set<String> OF_DISK =
            Set.of("driver", "source", "target", "boot", "serial", "wwn", "address", "alias", "backingStore");
    private static final Set<String> OF_CARD =
            Set.of("mac", "source", "model", "vlan", "link", "target", "address", "alias", "driver");

    void read() {
        devices.all("disk").stream()
                .sorted(Comparator.comparingLong(this::bootOrder))
                .forEach(this::disk);
        List<Xml> cards = devices.all("interface");
        for (int i = 0; i < cards.size(); i++) {
            card("interface " + (i + 1), cards.get(i));
        }
        devices.children().forEach(this::other);
    }

    private void other(Xml device) {
        boolean isAgent = device.first("target")
                .filter(target -> target.has("name", "org.qemu.guest_agent.0"))
                .isPresent();
        // Every machine here has a screen, a keyboard, a mouse and one serial line.
        boolean isThere = device.name().matches("disk|interface|emulator|controller|graphics|input|console|panic")
                || device.name().equals("serial") && device.has("type", "pty");
        if (isAgent) {
            machine.agent = true;
        } else if (device.name().equals("tpm")) {
            machine.tpm = new ForeignMachine.State("tpm", null, "");
        } else if (!isThere && !device.has("model", "none") && !device.has("type", "none")) {
            machine.leaveOut(
                    device.name(), MEANINGS.getOrDefault(device.name(), "a device that has no counterpart here"));
        }
    }

    private long bootOrder(Xml disk) {
        return disk.attributeOf("boot", "order")
                .map(text -> values.number("boot order", text))
                .orElse(Long.MAX_VALUE);
    }

    private void disk(Xml disk) {
        String label = disk.attributeOf("target", "dev").orElse("disk");
        String kind = values.word(
                label + ": device", disk.attribute("device").orElse("disk"), "disk", "lun", "cdrom", "floppy");
        Optional<String> source = source(disk, "file", "dev", "volume", "name");
        if (!kind.equals("disk") && !kind.equals("lun")) {
            machine.leaveOut(
                    label,
                    "a drive for a " + kind
                            + source.map(disc -> " with " + disc).orElse(""));
            return;
        }
        if (disk.within("encryption").findAny().isPresent()) {
            machine.refuse(label + ": libvirt encrypts it. Decrypt it with qemu-img convert, and delete <encryption>");
        }
        disk.attributeOf("blockio", "logical_block_size")
                .filter(size -> !size.equals("512"))
                .ifPresent(size -> machine.refuse(label + ": its sectors have " + size
                        + " bytes, and those here 512. Move its data to such a disk first"));
        // Without a word it is raw for libvirt, whatever is in it.
        ImageFormat format =
                ImageFormat.ofDriver(label, disk.attributeOf("driver", "type").orElse("raw"));
        String serial = disk.textOf("serial").orElse(null);
        String wwn = disk.textOf("wwn")
                .map(digits -> digits.replaceFirst("^(0[xX])?", "0x"))
                .orElse(null);
        files.find(label, source(disk, "file", "dev").orElse(""))
                .ifPresentOrElse(
                        found -> machine.disks.add(
                                new ForeignMachine.Disk(label, files.image(found, format), bus(disk), serial, wwn)),
                        () -> machine.refuse("%s: %s is not a file on this host. Give its path with --disk %s=FILE"
                                .formatted(label, source.orElse("its disk"), label)));
        LibvirtFile.leaveOutRest(machine, label, disk, OF_DISK);
    }

    private Bus bus(Xml disk) {
        boolean virtioScsi = devices.all("controller").stream()
                .anyMatch(each -> each.has("type", "scsi")
                        && each.attribute("model").orElse("").startsWith("virtio"));
        String implied = disk.attributeOf("target", "dev").orElse("").startsWith("vd") ? "virtio" : "";
        return switch (disk.attributeOf("target", "bus").orElse(implied).toLowerCase(Locale.ROOT)) {
            case "virtio" -> Bus.VIRTIO;
            case "sata" -> Bus.SATA;
            case "scsi" -> virtioScsi ? Bus.SCSI : null;
            default -> null;
        };
    }

    private void card(String label, Xml card) {
        if (card.has("type", "hostdev")) {
            machine.leaveOut(label, MEANINGS.get("hostdev"));
            return;
        }
        String network = source(card, "bridge", "network", "dev")
                .map(name -> name + source(card, "portgroup").map("/"::concat).orElse(""))
                .orElse(label);
        machine.addCard(
                new ForeignMachine.Card(
                        label,
                        card.attributeOf("mac", "address").orElse(null),
                        network,
                        card.attributeOf("model", "type").orElse(null),
                        card.first("vlan").map(vlan -> vlan(label, vlan)).orElse(null)),
                values.word(
                                label + ": link state",
                                card.attributeOf("link", "state").orElse("up"),
                                "up",
                                "down")
                        .equals("up"));
        LibvirtFile.leaveOutRest(machine, label, card, OF_CARD);
    }

    /** The VLAN whose frames the machine sees untagged; null for none. */
    private Integer vlan(String label, Xml vlan) {
        List<Xml> tags = vlan.all("tag");
        Function<Xml, Integer> id =
                tag -> values.vlan(label + ": tag id", tag.attribute("id").orElse(""));
        boolean isTrunk = tags.size() > 1 || vlan.has("trunk", "yes");
        if (isTrunk) {
            machine.leaveOut(
                    label, "the VLAN trunks " + tags.stream().map(id).toList() + ". Give it one card for each VLAN");
        }
        return tags.stream()
                .filter(tag -> !isTrunk || tag.has("nativeMode", "untagged"))
                .findFirst()
                .map(id)
                .orElse(null);
    }

    private static Optional<String> source(Xml device, String... attributes) {
        return Stream.of(attributes)
                .flatMap(name -> device.attributeOf("source", name).stream())
                .findFirst();
    }
}
