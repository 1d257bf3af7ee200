package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineSpec.Firmware;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads what VMware and VirtualBox add to the VirtualSystem of an OVF. */
record OvfExtensions(Xml system, Values values, ForeignMachine machine) {

    void read() {
        vmware();
        system.first("Machine").ifPresent(this::virtualBox);
    }

    /** Ids of the items that boot, the first one first. */
    List<String> bootOrder() {
        return system.within("BootOrderSection")
                .flatMap(section -> section.attribute("instanceId").stream())
                .toList();
    }

    private void vmware() {
        Set<String> others = new TreeSet<>();
        for (Xml config : Stream.concat(system.within("Config"), system.within("ExtraConfig"))
                .toList()) {
            String key = config.attribute("key").orElse("");
            String value = config.attribute("value").orElse("");
            switch (key.toLowerCase(Locale.ROOT)) {
                case "firmware" -> machine.firmware = firmware(value);
                case "bootoptions.efisecurebootenabled", "uefi.secureboot.enabled" ->
                    machine.secureBoot = values.flag(key, value);
                case "uuid", "uuid.bios" -> machine.uuid = values.uuid(key, value);
                case "nvram" -> machine.uefiVariables = new ForeignMachine.State(key, null, "");
                default -> {
                    if (!value.equalsIgnoreCase("false")) {
                        others.add(key.replaceFirst("\\..*", ""));
                    }
                }
            }
        }
        if (!others.isEmpty()) {
            machine.leaveOut("VMware's settings", String.join(", ", others));
        }
    }

    private Firmware firmware(String text) {
        return values.word("firmware", text, "bios", "efi", "uefi", "efi32", "efi64", "efidual")
                        .equals("bios")
                ? Firmware.BIOS
                : Firmware.UEFI;
    }

    private void virtualBox(Xml box) {
        box.attributeOf("Hardware", "uuid")
                .or(() -> box.attribute("uuid"))
                .ifPresent(text -> machine.uuid = values.uuid("uuid", text));
        setting(box, "Platform", "architecture").ifPresent(machine::requirePc);
        setting(box, "Firmware", "type").ifPresent(type -> machine.firmware = firmware(type));
        machine.localTime = !setting(box, "RTC", "localOrUTC").orElse("local").equalsIgnoreCase("UTC");
        if (!setting(box, "TrustedPlatformModule", "type").orElse("None").equalsIgnoreCase("None")) {
            machine.tpm = new ForeignMachine.State("TrustedPlatformModule", null, "");
        }
        if (machine.firmware == Firmware.UEFI) {
            machine.notes.add(
                    "VirtualBox's export does not say whether Secure Boot was on. If it was, set 'secureBoot: true'");
        }
        if (box.attribute("stateFile").isPresent()) {
            machine.refuse(
                    "its state is saved, and that memory would be lost. Resume it and shut it down, then export it again");
        }
        box.within("SharedFolder")
                .forEach(each ->
                        machine.leaveOut(each.attribute("name").orElse("SharedFolder"), "a folder of its old host"));
        box.within("ExtraDataItem")
                .flatMap(item -> item.attribute("name").stream())
                .filter(name -> name.startsWith("VBoxInternal"))
                .forEach(name -> machine.leaveOut(name, "a setting that has no counterpart here"));
    }

    /** Snapshots have settings of their own, and versions differ in where the others stand. */
    private static Optional<String> setting(Xml box, String element, String attribute) {
        return box.children()
                .filter(child -> !child.name().equals("Snapshot"))
                .flatMap(child -> child.name().equals(element) ? Stream.of(child) : child.within(element))
                .flatMap(found -> found.attribute(attribute).stream())
                .findFirst();
    }

    /** VirtualBox exports one item for each enabled adapter, in their order, and says the rest in the adapter. */
    void addCard(int index, ForeignMachine.Card card, boolean pluggedIn) {
        List<Xml> adapters = system.first("Machine", "Hardware", "Network").stream()
                .flatMap(network -> network.all("Adapter").stream())
                .filter(adapter -> values.flag(
                        "Adapter enabled", adapter.attribute("enabled").orElse("false")))
                .toList();
        if (index >= adapters.size()) {
            machine.addCard(card, pluggedIn);
            return;
        }
        Xml adapter = adapters.get(index);
        // The item names only the kind of network, which several may share.
        String network = adapter.children()
                .flatMap(mode -> mode.attribute("name").stream())
                .findFirst()
                .filter(_ -> adapters.size() > 1)
                .map(name -> card.network() + "/" + name)
                .orElse(card.network());
        machine.addCard(
                new ForeignMachine.Card(
                        card.label(),
                        adapter.attribute("MACAddress").orElse(card.mac()),
                        network,
                        adapter.has("type", "virtio") ? "virtio" : card.model(),
                        null),
                pluggedIn
                        && values.flag(
                                "Adapter cable", adapter.attribute("cable").orElse("true")));
        if (adapter.first("NAT", "Forwarding").isPresent()) {
            machine.leaveOut(card.label(), "the ports that VirtualBox forwarded. Name them with --forward");
        }
    }
}
