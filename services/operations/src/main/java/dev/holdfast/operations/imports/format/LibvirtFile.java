package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The description of a machine by libvirt, as {@code virsh dumpxml NAME} writes it; see libvirt.org/formatdomain.html. */
public final class LibvirtFile {

    private static final Map<String, String> DEVICES = Map.of(
            "hostdev", "a device of its old host, which only that host can pass through",
            "redirdev", "a USB device redirected from a viewer",
            "tpm", "its TPM and the keys in it. Turn off BitLocker, or have the recovery key ready",
            "filesystem", "a folder of its old host",
            "sound", "a sound card",
            "smartcard", "a smart card",
            "shmem", "memory that it shared with its old host");

    private final Path file;
    private final Xml domain;
    private final DiskFiles files;
    private final ForeignMachine machine;

    private LibvirtFile(Path file, Xml domain, DiskFiles files) {
        this.file = file;
        this.domain = domain;
        this.files = files;
        this.machine = new ForeignMachine(domain.textOf("name").orElse("machine"));
    }

    /** @throws Failure if a disk of it is not found, or a number in it is none */
    public static ForeignMachine read(Path file, Xml domain, DiskFiles files) {
        return new LibvirtFile(file, domain, files).read();
    }

    private ForeignMachine read() {
        domain.first("memory").ifPresent(memory -> machine.memoryBytes = number("memory", memory.text())
                * Units.bytes(memory.attribute("unit").orElse("KiB")).orElseThrow(() -> Failure.badInput("%s: memory unit '%s' is"
                        .formatted(file, memory.attribute("unit").orElse("")) + " unknown: must be for example KiB, MiB or GiB")));
        machine.cpus = (int) Math.min(288, domain.textOf("vcpu").map(text -> number("vcpu", text)).orElse(1L));
        machine.firmware = firmware();
        machine.localTime = domain.first("clock").flatMap(clock -> clock.attribute("offset")).filter("localtime"::equals).isPresent();
        machine.windows = domain.within("os")
                .flatMap(os -> os.attribute("id").stream())
                .findFirst()
                .map(id -> id.contains("microsoft"))
                .orElse(null);
        machine.agent = domain.within("target")
                .anyMatch(target -> target.attribute("name").filter("org.qemu.guest_agent.0"::equals).isPresent());
        domain.first("devices").ifPresent(this::devices);
        return machine;
    }

    /** libvirt says it in two ways, and means a BIOS where it says nothing. */
    private Firmware firmware() {
        boolean asked = domain.first("os").flatMap(os -> os.attribute("firmware")).filter("efi"::equals).isPresent();
        boolean loaded = domain.first("os", "loader")
                .filter(loader -> loader.attribute("type").filter("pflash"::equals).isPresent()
                        || loader.text().toLowerCase().contains("ovmf"))
                .isPresent();
        if (domain.first("os", "nvram").isPresent()) {
            machine.leaveOut("nvram", "its UEFI variables. It boots from EFI/BOOT/BOOTX64.EFI on its disk");
        }
        return asked || loaded ? Firmware.UEFI : Firmware.BIOS;
    }

    private void devices(Xml devices) {
        devices.all("disk").stream().sorted(Comparator.comparingLong(this::bootOrder)).forEach(this::disk);
        for (Xml card : devices.all("interface")) {
            machine.addCard(
                    card.first("mac").flatMap(mac -> mac.attribute("address")).orElse(null),
                    card.first("source").flatMap(source -> source.attribute("bridge")).orElse(null),
                    card.first("model").flatMap(model -> model.attribute("type")).filter("virtio"::equals).isPresent());
        }
        devices.children().filter(device -> DEVICES.containsKey(device.name()))
                .forEach(device -> machine.leaveOut(device.name(), DEVICES.get(device.name())));
    }

    private long bootOrder(Xml disk) {
        return disk.first("boot").flatMap(boot -> boot.attribute("order")).map(text -> number("boot order", text)).orElse(1_000L);
    }

    private void disk(Xml disk) {
        String label = disk.first("target").flatMap(target -> target.attribute("dev")).orElse("disk");
        String kind = disk.attribute("device").orElse("disk");
        Optional<String> source = disk.first("source").flatMap(from -> first(from, "file", "dev", "volume", "name"));
        if (!kind.equals("disk") && !kind.equals("lun")) {
            machine.leaveOut(label, "a drive for a " + kind + source.map(disc -> " with " + disc).orElse(""));
            return;
        }
        files.find(label, source.orElse("")).ifPresentOrElse(
                found -> machine.disks.add(new ForeignMachine.Disk(label, DiskImage.of(found, format(disk, found)), bus(disk))),
                () -> machine.refuse("%s: %s is not a file on this host. Give its path with --disk %s=FILE"
                        .formatted(label, source.orElse("its disk"), label)));
    }

    private Bus bus(Xml disk) {
        String bus = disk.first("target").flatMap(target -> target.attribute("bus")).orElse("");
        boolean virtioScsi = domain.within("controller")
                .anyMatch(controller -> controller.attribute("model").filter("virtio-scsi"::equals).isPresent());
        return bus.equals("virtio") ? Bus.VIRTIO : bus.equals("scsi") && virtioScsi ? Bus.SCSI : null;
    }

    /** Without a word it is raw for libvirt, whatever is in it. */
    private ImageFormat format(Xml disk, Path found) {
        String said = disk.first("driver").flatMap(driver -> driver.attribute("type")).orElse("raw");
        return List.of(ImageFormat.values()).stream()
                .filter(format -> format.driver().equals(said))
                .findFirst()
                .orElseThrow(() -> Failure.badInput("%s: %s has the format %s. Convert it to qcow2 first".formatted(file, found, said)));
    }

    private static Optional<String> first(Xml element, String... attributes) {
        return List.of(attributes).stream().flatMap(name -> element.attribute(name).stream()).findFirst();
    }

    private long number(String field, String text) {
        if (!text.matches("[0-9]{1,15}")) {
            throw Failure.badInput("%s: %s '%s' must be a whole number".formatted(file, field, text));
        }
        return Long.parseLong(text);
    }
}
