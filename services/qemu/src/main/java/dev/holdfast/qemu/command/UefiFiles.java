package dev.holdfast.qemu.command;

import dev.holdfast.host.lookup.Lack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The firmware of a machine that boots by UEFI.
 *
 * @param code      of this node, only read
 * @param variables of the machine, among them what it boots: in its volume, so that they move with it
 */
record UefiFiles(Path code, Path variables) {

    /** In a guest's volume. */
    private static final String VARIABLES = "uefi-variables.fd";

    /** Where Debian, Fedora, Arch and openSUSE have OVMF: code, then empty variables. */
    private static final List<List<String>> PLACES = List.of(
            List.of("/usr/share/OVMF/OVMF_CODE_4M.fd", "/usr/share/OVMF/OVMF_VARS_4M.fd"),
            List.of("/usr/share/OVMF/OVMF_CODE.fd", "/usr/share/OVMF/OVMF_VARS.fd"),
            List.of("/usr/share/edk2/ovmf/OVMF_CODE.fd", "/usr/share/edk2/ovmf/OVMF_VARS.fd"),
            List.of("/usr/share/edk2/x64/OVMF_CODE.4m.fd", "/usr/share/edk2/x64/OVMF_VARS.4m.fd"),
            List.of("/usr/share/qemu/ovmf-x86_64-code.bin", "/usr/share/qemu/ovmf-x86_64-vars.bin"));

    static void requireInstalled() throws Lack {
        if (PLACES.stream().noneMatch(place -> place.stream().map(Path::of).allMatch(Files::exists))) {
            throw new Lack("has no UEFI firmware (OVMF)",
                    "firmware: uefi needs OVMF, which is not installed here: apt install ovmf (Fedora: edk2-ovmf)");
        }
    }

    /** Those of a machine; its variables are made if it has none. */
    static UefiFiles of(Path volume) throws IOException {
        requireInstalled();
        Path variables = volume.resolve(VARIABLES);
        List<String> sizes = new ArrayList<>();
        for (List<String> place : PLACES) {
            Path code = Path.of(place.getFirst());
            Path empty = Path.of(place.getLast());
            if (Files.exists(code) && Files.exists(empty)) {
                if (!Files.exists(variables)) {
                    Path whole = variables.resolveSibling(VARIABLES + ".new");
                    Files.deleteIfExists(whole);
                    Files.copy(empty, whole);
                    Files.move(whole, variables);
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
}
