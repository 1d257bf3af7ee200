package dev.holdfast.spec;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlSection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads {@code machine}: a virtual machine instead of a command. */
final class MachineFields {

    private static final String FIELD = "machine";
    private static final MachineDisk STAND_IN_DISK =
            new MachineDisk("disk.raw", MachineDisk.Bus.VIRTIO, MachineDisk.Kind.DISK, null);

    private MachineFields() {}

    /** Null if the guest has none, or if it was refused. */
    static MachineSpec read(YamlSection guest, Problems problems) {
        return guest.section(FIELD).flatMap(fields -> machine(fields, problems)).orElse(null);
    }

    private static Optional<MachineSpec> machine(YamlSection fields, Problems problems) {
        Long memory = fields.size("memory");
        int cpus = fields.number("cpus", 1);
        MachineSpec.Accelerator accelerator =
                fields.choice("accelerator", MachineSpec.Accelerator.class, MachineSpec.Accelerator.KVM);
        // A machine that is emulated has no processor of its node to be given.
        String cpu = fields.text("cpu", accelerator == MachineSpec.Accelerator.KVM ? "host" : "max");
        String type = fields.text("type", null);
        var firmware = fields.choice("firmware", MachineSpec.Firmware.class, MachineSpec.Firmware.BIOS);
        List<MachineDisk> disks =
                fields.sections("disks").stream().map(disk -> disk(disk, problems)).toList();
        List<MachineNetwork> network = fields.sections("network").stream()
                .map(card -> card(card, problems))
                .filter(Objects::nonNull)
                .toList();
        boolean agent = fields.flag("agent", false);
        boolean freeze = fields.flag("freeze", true);
        var clock = fields.choice("clock", MachineSpec.HardwareClock.class, MachineSpec.HardwareClock.UTC);
        if (memory == null) {
            fields.refuse("memory", null, "must be given, for example 2GiB");
        }
        fields.end();
        return memory == null
                ? Optional.empty()
                : problems.collect(FIELD, () -> new MachineSpec(
                        memory, cpus, cpu, type, firmware, disks, network, agent, clock, accelerator, freeze));
    }

    /** A stand-in if it was refused: a machine without any disk would be refused for that, too. */
    private static MachineDisk disk(YamlSection fields, Problems problems) {
        String file = fields.text("file", null);
        var bus = fields.choice("bus", MachineDisk.Bus.class, null);
        var kind = fields.choice("kind", MachineDisk.Kind.class, MachineDisk.Kind.DISK);
        Long size = fields.size("size");
        fields.end();
        // A drive for discs is seen by every installer on SATA alone.
        var usual = kind == MachineDisk.Kind.CDROM ? MachineDisk.Bus.SATA : MachineDisk.Bus.VIRTIO;
        return problems.collect(fields.path(), () -> new MachineDisk(file, bus == null ? usual : bus, kind, size))
                .orElse(STAND_IN_DISK);
    }

    private static MachineNetwork card(YamlSection fields, Problems problems) {
        String bridge = fields.text("bridge", null);
        Map<String, Integer> forward = new LinkedHashMap<>();
        fields.section("forward").ifPresent(ports -> ports.names().forEach(port -> forward.put(port, ports.number(port, 0))));
        String mac = fields.text("mac", null);
        var model = fields.choice("model", MachineNetwork.Model.class, MachineNetwork.Model.VIRTIO);
        fields.end();
        return problems.collect(fields.path(), () -> new MachineNetwork(bridge, forward, mac, model)).orElse(null);
    }
}
