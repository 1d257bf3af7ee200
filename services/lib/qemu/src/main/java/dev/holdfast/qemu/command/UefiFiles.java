package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.lookup.Lack;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The firmware of a machine that boots by UEFI.
 *
 * @param code      of this node, only read
 * @param variables of the machine, among them what it boots: in its volume, so that they move with it
 */
public record UefiFiles(Path code, Path variables) {

    /** In a guest's volume. */
    private static final String VARIABLES = "uefi-variables.fd";

    /** Another file: those of a machine that had no Secure Boot hold no keys, and would leave it off without a word. */
    private static final String SECURE_VARIABLES = "uefi-secure-variables.fd";
    /** Where Debian, Proxmox, Fedora, Arch and openSUSE have OVMF: code, then empty variables. */
    private static final List<List<String>> PLACES = List.of(
            List.of("/usr/share/OVMF/OVMF_CODE_4M.fd", "/usr/share/OVMF/OVMF_VARS_4M.fd"),
            List.of("/usr/share/OVMF/OVMF_CODE.fd", "/usr/share/OVMF/OVMF_VARS.fd"),
            List.of("/usr/share/pve-edk2-firmware/OVMF_CODE_4M.fd", "/usr/share/pve-edk2-firmware/OVMF_VARS_4M.fd"),
            List.of("/usr/share/edk2/ovmf/OVMF_CODE.fd", "/usr/share/edk2/ovmf/OVMF_VARS.fd"),
            List.of("/usr/share/edk2/x64/OVMF_CODE.4m.fd", "/usr/share/edk2/x64/OVMF_VARS.4m.fd"),
            List.of("/usr/share/qemu/ovmf-x86_64-code.bin", "/usr/share/qemu/ovmf-x86_64-vars.bin"));
    /** The same with Secure Boot: the variables hold Microsoft's keys. */
    private static final List<List<String>> SECURE_PLACES = List.of(
            List.of("/usr/share/OVMF/OVMF_CODE_4M.ms.fd", "/usr/share/OVMF/OVMF_VARS_4M.ms.fd"),
            List.of("/usr/share/OVMF/OVMF_CODE.ms.fd", "/usr/share/OVMF/OVMF_VARS.ms.fd"),
            List.of("/usr/share/pve-edk2-firmware/OVMF_CODE_4M.secboot.fd", "/usr/share/pve-edk2-firmware/OVMF_VARS_4M.ms.fd"),
            List.of("/usr/share/edk2/ovmf/OVMF_CODE.secboot.fd", "/usr/share/edk2/ovmf/OVMF_VARS.secboot.fd"));

    private static List<List<String>> places(MachineSpec machine) {
        return machine.secureBoot() ? SECURE_PLACES : PLACES;
    }

    /** The name in a volume for variables of that size; empty if this host has only OVMF that needs another size. */
    public static Optional<String> nameOfVariables(boolean secureBoot, long bytes) {
        List<Long> sizes = (secureBoot ? SECURE_PLACES : PLACES).stream()
                .map(place -> new File(place.getLast()).length()).filter(size -> size > 0).toList();
        return sizes.isEmpty() || sizes.contains(bytes) ? Optional.of(secureBoot ? SECURE_VARIABLES : VARIABLES) : Optional.empty();
    }

    /** Whether a new machine with Secure Boot would know only Microsoft's certificates of 2011 here. They ended in 2026. */
    public static boolean lacksCurrentCertificates() {
        return SECURE_PLACES.stream().map(place -> Path.of(place.getLast())).filter(Files::exists).findFirst().filter(variables -> {
            try {
                return !Files.readString(variables, StandardCharsets.ISO_8859_1).contains("UEFI CA 2023");
            } catch (IOException unreadable) {
                return false;
            }
        }).isPresent();
    }

    static void requireInstalled(MachineSpec machine) throws Lack {
        String wanted = machine.secureBoot() ? "OVMF with Secure Boot" : "OVMF";
        if (places(machine).stream().noneMatch(place -> place.stream().map(Path::of).allMatch(Files::exists))) {
            throw new Lack("has no UEFI firmware (" + wanted + ")",
                    "firmware: uefi needs " + wanted + ", which is not installed here: apt install ovmf (Fedora: edk2-ovmf)");
        }
    }

    /** Those of a machine; its variables are made if it has none. Null if it boots by BIOS. */
    static UefiFiles of(MachineSpec machine, Path volume) throws IOException {
        if (machine.firmware() != MachineSpec.Firmware.UEFI) {
            return null;
        }
        requireInstalled(machine);
        Path variables = volume.resolve(variablesOf(machine));
        List<String> sizes = new ArrayList<>();
        for (List<String> place : places(machine)) {
            Path code = Path.of(place.getFirst());
            Path empty = Path.of(place.getLast());
            if (Files.exists(code) && Files.exists(empty)) {
                if (!Files.exists(variables) || Files.size(variables) == 0) {
                    Path whole = variables.resolveSibling(variables.getFileName() + ".new");
                    Files.deleteIfExists(whole);
                    Files.copy(empty, whole);
                    Durable.sync(whole);
                    Durable.rename(whole, variables);
                }
                // Code and variables are two parts of one chip: they belong together by their size.
                if (Files.size(variables) == Files.size(empty)) {
                    return new UefiFiles(code, variables);
                }
                sizes.add(Files.size(empty) + " bytes");
            }
        }
        throw new Lack("has another version of OVMF",
                "firmware: %s has %d bytes, and the OVMF of this node wants %s: install the version that the other nodes have"
                        .formatted(variables, Files.size(variables), String.join(" or ", sizes)));
    }

    /** The file in its volume. */
    public static String variablesOf(MachineSpec machine) {
        return machine.secureBoot() ? SECURE_VARIABLES : VARIABLES;
    }
}
