package dev.holdfast.operations.imports;

import dev.holdfast.operations.imports.format.ForeignMachine;
import dev.holdfast.qemu.command.PortableType;
import dev.holdfast.view.Failure;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Keeps the chipset of an imported machine and, where QEMU here and Debian 13 have it, the version. */
final class MachineType {

    /** Debian 12's, for a check on a host without QEMU. */
    private static final String USUAL_VERSION = "7.2";

    private MachineType() {}

    /**
     * Empty where the cluster chooses, as for a new machine.
     *
     * @param known the versioned types of this host's QEMU, the newest first; none if it has no QEMU
     */
    static Optional<String> of(ForeignMachine machine, List<String> known) {
        String had = machine.type == null ? "q35" : machine.type.toLowerCase(Locale.ROOT);
        if (had.equals("q35")) {
            return Optional.empty();
        }
        if (!had.matches("pc(-[\\w.-]*\\w)?|xenfv|ubuntu(-q35)?")) {
            throw Failure.badInput(
                    "machine type '" + machine.type + "' must be that of a PC: pc, q35, or one such as pc-q35-7.2");
        }
        if (machine.secureBoot && !had.contains("q35")) {
            machine.leaveOut("machine type", had + " (i440fx). Secure Boot needs q35 here");
            return Optional.empty();
        }
        boolean isPortable = PortableType.of(had).equals(had);
        if (isPortable && (known.isEmpty() ? had.matches("pc-(q35|i440fx)-\\d+\\.\\d+") : known.contains(had))) {
            return Optional.of(had);
        }
        String chipset = had.contains("q35") ? "pc-q35-" : "pc-i440fx-";
        String type = known.stream()
                .filter(each -> each.startsWith(chipset))
                .findFirst()
                .map(PortableType::of)
                .orElse(isPortable ? chipset + USUAL_VERSION : PortableType.of(had));
        if (!had.equals("pc")) {
            machine.leaveOut(
                    "machine type",
                    "%s, which %s does not have. It gets %s"
                            .formatted(had, isPortable ? "QEMU here" : "Debian 13", type));
        }
        return Optional.of(type);
    }
}
