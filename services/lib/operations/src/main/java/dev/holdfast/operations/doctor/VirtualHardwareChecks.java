package dev.holdfast.operations.doctor;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.node.Processor;
import dev.holdfast.qemu.command.PortableType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Hardware that release 0.4 has pinned for a machine, and that a new machine would not get. */
@NullMarked
final class VirtualHardwareChecks {

    private VirtualHardwareChecks() {}

    /** @param processors of the nodes that may run it */
    static List<Check> of(String guest, MachineSpec machine, List<Processor> processors) {
        return Stream.concat(processor(guest, machine, processors).stream(), type(guest, machine).stream())
                .toList();
    }

    private static Optional<Check> processor(String guest, MachineSpec machine, List<Processor> processors) {
        if (machine.accelerator() != MachineSpec.Accelerator.KVM || machine.hasNodesCpu()) {
            return Optional.empty();
        }
        String model = machine.cpu().split(",", -1)[0];
        String remedy = "run 'guest set %s machine.cpu=auto' and 'guest switchover %s --cold', when a restart suits you"
                .formatted(guest, guest);
        if (processors.stream().anyMatch(each -> !each.isOfItsMaker(model))) {
            return Optional.of(Check.note(
                    "cpu-maker",
                    guest,
                    "its processor " + model
                            + " is of another maker than a node's, so its system may choose wrong mitigations",
                    remedy));
        }
        Set<String> named = Set.copyOf(List.of(machine.cpu().split(",[+-]?|=", -1)));
        List<String> missing = Processor.commonFlags(processors).stream()
                .filter(flag -> !named.contains(flag))
                .toList();
        return Optional.of(Check.note(
                        "cpu-flags",
                        guest,
                        "its processor does not ask for these flags against speculation, which all nodes have: "
                                + String.join(", ", missing),
                        remedy))
                .filter(_ -> !missing.isEmpty());
    }

    private static Optional<Check> type(String guest, MachineSpec machine) {
        return Optional.ofNullable(machine.type())
                .filter(type -> !PortableType.of(type).equals(type))
                .map(type -> Check.note(
                        "machine-type",
                        guest,
                        "Debian 13 does not have its type " + type
                                + ", so it would not start on a host with that system",
                        "before you install one, run 'guest set %s machine.type=%s' and restart it"
                                .formatted(guest, PortableType.of(type))));
    }
}
