package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The MTUs of the bridges that a machine's cards are on. */
final class BridgeMtus {

    /** What a card has that is told nothing. */
    static final int USUAL = 1500;

    private BridgeMtus() {}

    /** By the bridge's name. One that is not there, as in the sandbox of a proof, has the usual one. */
    static Map<String, Integer> of(MachineSpec machine) {
        Map<String, Integer> mtus = new TreeMap<>();
        machine.network().stream()
                .filter(card -> card.bridge() != null)
                .forEach(card -> mtus.put(card.bridge(), of(card.bridge())));
        return mtus;
    }

    private static int of(String bridge) {
        try {
            return Integer.parseInt(
                    Files.readString(Path.of("/sys/class/net", bridge, "mtu")).strip());
        } catch (IOException missing) {
            return USUAL;
        }
    }
}
