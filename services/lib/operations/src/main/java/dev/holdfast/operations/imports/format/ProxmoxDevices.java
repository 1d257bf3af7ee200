package dev.holdfast.operations.imports.format;

import static dev.holdfast.operations.imports.format.ProxmoxFile.leaveOutRest;
import static dev.holdfast.operations.imports.format.ProxmoxFile.take;

import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineSpec.Firmware;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the disks, cards, TPM and UEFI variables of a Proxmox configuration into its machine. */
record ProxmoxDevices(ProxmoxSettings settings, Values values, DiskFiles files, ForeignMachine machine) {

    static final String DISK = "(scsi|virtio|sata|ide)";

    /** How Proxmox reaches a disk; the machine does not see it. */
    private static final List<String> HOST_SIDE =
            List.of("size", "iothread", "aio", "cache", "discard", "detect_zeroes");

    private static final String MODEL = "virtio|e1000e?|e1000-\\w+|i8255\\w+|ne2k_\\w+|pcnet|rtl8139|vmxnet3";

    void read() {
        String controller = values.word(
                "scsihw",
                settings.take("scsihw").orElse("lsi"),
                "lsi",
                "lsi53c810",
                "virtio-scsi-pci",
                "virtio-scsi-single",
                "megasas",
                "pvscsi");
        bootOrder().forEach(label -> disk(label, controller.startsWith("virtio")));
        settings.numbered("net").forEach(this::card);
        settings.numbered("tpmstate").forEach(this::tpm);
        if (machine.firmware == Firmware.UEFI) {
            settings.numbered("efidisk").forEach(this::uefiVariables);
        }
    }

    /** Disks in the order in which they are tried, those that are not named behind them. */
    private List<String> bootOrder() {
        Map<String, String> boot = settings.takeOptions("boot", "legacy");
        String order = take(boot, "order").orElse(settings.take("bootdisk").orElse(""));
        List<String> named = List.of(order.toLowerCase(Locale.ROOT).split("[;\\s]+"));
        if (!named.stream().allMatch(name -> name.matches("([a-z]+\\d+)?"))) {
            throw values.refusal("boot: order", order, "names of devices, for example scsi0;net0");
        }
        if (order.startsWith("net") || take(boot, "legacy").orElse("").startsWith("n")) {
            machine.leaveOut("boot", "booting from the network");
        }
        leaveOutRest(machine, "boot", boot);
        List<String> disks = settings.numbered(DISK);
        return Stream.concat(named.stream().filter(disks::contains), disks.stream())
                .distinct()
                .toList();
    }

    private void disk(String label, boolean virtioScsi) {
        Map<String, String> options = settings.takeOptions(label, "file");
        String volume = volume(options);
        String media = values.word(label + ": media", take(options, "media").orElse("disk"), "disk", "cdrom");
        if (volume.matches(".*[:/](vm-\\d+-)?cloudinit(\\.\\w+)?")) {
            machine.leaveOut(label, "the cloud-init drive. Its settings from the first boot are kept");
            return;
        }
        if (media.equals("cdrom")) {
            machine.leaveOut(label, "a CD drive" + (volume.equals("none") ? "" : " with " + volume));
            return;
        }
        Bus bus = switch (label.replaceAll("\\d", "")) {
            case "virtio" -> Bus.VIRTIO;
            case "sata" -> Bus.SATA;
            case "scsi" -> virtioScsi ? Bus.SCSI : null;
            default -> null;
        };
        String serial =
                take(options, "serial").map(text -> unescaped(label, text)).orElse(null);
        String wwn = options.remove("wwn");
        image(label, volume, options)
                .ifPresentOrElse(
                        image -> machine.disks.add(new ForeignMachine.Disk(label, image, bus, serial, wwn)),
                        () -> machine.refuse(
                                "%s: %s is a Proxmox volume. Run this on a Proxmox node, or give its path with --disk %s=FILE"
                                        .formatted(label, volume, label)));
        HOST_SIDE.forEach(options::remove);
        leaveOutRest(machine, label, options);
    }

    private String unescaped(String label, String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException other) {
            throw values.refusal(label + ": serial", text, "written with %25 for each %");
        }
    }

    private static String volume(Map<String, String> options) {
        return take(options, "file").or(() -> take(options, "volume")).orElse("");
    }

    private Optional<DiskImage> image(String label, String volume, Map<String, String> options) {
        // Volumes on LVM, ZFS and Ceph have no extension, and are raw.
        ImageFormat described = take(options, "format")
                .map(driver -> ImageFormat.ofDriver(label, driver))
                .orElse(volume.contains(".") ? null : ImageFormat.RAW);
        return files.findOnProxmox(label, volume).map(file -> files.image(file, described));
    }

    private void card(String label) {
        Map<String, String> options = settings.takeOptions(label, "model");
        Optional<String> keyed =
                options.keySet().stream().filter(name -> name.matches(MODEL)).findFirst();
        String mac = options.remove(keyed.orElse("macaddr"));
        String model = keyed.or(() -> take(options, "model")).orElse(null);
        Integer vlan = take(options, "tag")
                .map(text -> values.vlan(label + ": tag", text))
                .orElse(null);
        machine.addCard(
                new ForeignMachine.Card(label, mac, options.remove("bridge"), model, vlan),
                !values.flag(label + ": link_down", take(options, "link_down").orElse("0")));
        take(options, "trunks")
                .ifPresent(
                        ids -> machine.leaveOut(label, "the VLAN trunks " + ids + ". Give it one card for each VLAN"));
        if (values.flag(label + ": firewall", take(options, "firewall").orElse("0"))) {
            machine.leaveOut(label, "Proxmox's firewall. Nothing filters this card here");
        }
        leaveOutRest(machine, label, options);
    }

    private void tpm(String label) {
        Map<String, String> options = settings.takeOptions(label, "file");
        String version = values.word(label + ": version", options.getOrDefault("version", "v1.2"), "v1.2", "v2.0");
        machine.tpm = version.equals("v2.0")
                ? state(label, options)
                : new ForeignMachine.State(label + " (version 1.2)", null, "");
    }

    private void uefiVariables(String label) {
        Map<String, String> options = settings.takeOptions(label, "file");
        boolean hasKeys = values.flag(label + ": pre-enrolled-keys", options.getOrDefault("pre-enrolled-keys", "0"));
        // Proxmox ignores the keys for its older, smaller firmware.
        boolean isLarge = values.word(label + ": efitype", options.getOrDefault("efitype", "2m"), "2m", "4m")
                .equals("4m");
        machine.secureBoot = hasKeys && isLarge;
        machine.uefiVariables = state(label, options);
    }

    private ForeignMachine.State state(String label, Map<String, String> options) {
        return new ForeignMachine.State(
                label, image(label, volume(options), options).orElse(null), "--disk " + label + "=FILE");
    }
}
