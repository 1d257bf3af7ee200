package dev.holdfast.backup.proof;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.qemu.command.MachineCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The network of a copy: loopback, the guest's address, and no route. */
final class CopyNetwork {

    private static final String BRIDGE = "proof0";

    private CopyNetwork() {}

    static boolean hasBridge(GuestSpec spec) {
        return spec.machine() != null && spec.machine().network().stream().anyMatch(card -> card.bridge() != null);
    }

    /**
     * Lines for a shell in the new network namespace.
     *
     * @param address IPv4, as a specification has checked it
     * @param user who may open the taps
     */
    static String script(GuestSpec spec, String address, long user) {
        List<String> lines = new ArrayList<>(List.of("link set dev lo up"));
        List<MachineNetwork> cards =
                spec.machine() == null ? List.of() : spec.machine().network();
        if (hasBridge(spec)) {
            lines.addAll(List.of("link add name " + BRIDGE + " type bridge", "link set dev " + BRIDGE + " up"));
        }
        for (int card = 0; card < cards.size(); card++) {
            if (cards.get(card).bridge() != null) {
                String tap = MachineCopy.tap(card);
                lines.add("tuntap add dev %s mode tap user %d".formatted(tap, user));
                lines.add("link set dev %s master %s up".formatted(tap, BRIDGE));
                // A machine that joins two of its cards must not make a loop.
                lines.add("link set dev %s type bridge_slave isolated on".formatted(tap));
            }
        }
        if (!address.startsWith("127.")) {
            boolean inside = hasBridge(spec)
                    && cards.stream().allMatch(card -> card.forward().isEmpty());
            lines.add(
                    inside
                            ? "address add %s peer %s/32 dev %s".formatted(neighbour(address), address, BRIDGE)
                            : "address add %s/32 dev lo".formatted(address));
        }
        // The copy has no rights over this namespace, and its guest may have listened on port 80.
        return lines.stream().map(line -> "ip " + line + "\n").collect(Collectors.joining())
                + "{ echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start; } 2>/dev/null || true\n";
    }

    /** Where the probe comes from: a host of the same /30, and so of the machine's network whatever its length is. */
    static String neighbour(String address) {
        int dot = address.lastIndexOf('.') + 1;
        int last = Integer.parseInt(address.substring(dot));
        return address.substring(0, dot) + (last - last % 4 + (last % 2 == 0 ? 1 : 2));
    }
}
