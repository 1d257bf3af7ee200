package dev.holdfast.spec;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** A virtual machine as {@code machine} in a guest's file describes it. */
final class MachineText {

    private MachineText() {}

    static Map<String, Object> fields(MachineSpec machine) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("memory", ByteSizeText.of(machine.memoryBytes()));
        fields.put("cpus", machine.cpus());
        fields.put("cpu", machine.cpu());
        putIfGiven(fields, "type", machine.type());
        fields.put("firmware", lower(machine.firmware()));
        fields.put("disks", machine.disks().stream().map(MachineText::disk).toList());
        fields.put("network", machine.network().stream().map(MachineText::card).toList());
        fields.put("agent", machine.agent());
        // Only where it is set: earlier releases read this text in backups.
        putIfGiven(fields, "freeze", machine.freeze() ? null : false);
        fields.put("clock", lower(machine.clock()));
        fields.put("accelerator", lower(machine.accelerator()));
        return fields;
    }

    private static Map<String, Object> disk(MachineDisk disk) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("file", disk.file());
        fields.put("kind", lower(disk.kind()));
        fields.put("bus", lower(disk.bus()));
        putIfGiven(fields, "size", disk.sizeBytes() == null ? null : ByteSizeText.of(disk.sizeBytes()));
        return fields;
    }

    private static Map<String, Object> card(MachineNetwork card) {
        Map<String, Object> fields = new LinkedHashMap<>();
        putIfGiven(fields, "bridge", card.bridge());
        putIfGiven(fields, "forward", card.forward().isEmpty() ? null : card.forward());
        putIfGiven(fields, "mac", card.mac());
        fields.put("model", lower(card.model()));
        return fields;
    }

    private static void putIfGiven(Map<String, Object> fields, String name, Object value) {
        if (value != null) {
            fields.put(name, value);
        }
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
