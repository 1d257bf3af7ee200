package dev.holdfast.operations.imports;

import dev.holdfast.operations.imports.format.ForeignMachine;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * How an imported machine is reached, and how anybody finds out that it answers: on a bridge where there is one, else by forwarded
 * ports, which work everywhere.
 */
final class MachineNetworkDraft {

    private static final int SSH = 22;
    private static final int SSH_OUTSIDE = 2222;
    private static final int SCREEN_OF_WINDOWS = 3389;
    private static final Set<Integer> HTTP = Set.of(80, 8000, 8080);
    private static final int MOST_CARDS = 8;
    /** An odd first byte means a group of machines. */
    private static final String MAC = "[0-9a-f][02468ace](:[0-9a-f]{2}){5}";

    private final ForeignMachine machine;
    private final Wishes wishes;
    private final boolean windows;
    private final List<Map<String, Object>> cards = new ArrayList<>();
    private final TreeMap<Integer, Integer> forward = new TreeMap<>();

    MachineNetworkDraft(ForeignMachine machine, Wishes wishes, boolean windows) {
        this.machine = machine;
        this.wishes = wishes;
        this.windows = windows;
        BridgeMapping bridges = new BridgeMapping(machine.cards, wishes.bridges());
        machine.cards.forEach(card -> add(card, bridges.of(card).orElse(null)));
    }

    private void add(ForeignMachine.Card card, BridgeMapping.Port port) {
        if (cards.size() == MOST_CARDS) {
            machine.leaveOut(card.label(), card.describe() + ". A machine has at most " + MOST_CARDS);
        } else if (port != null && (wishes.forward().isEmpty() || !forward.isEmpty())) {
            cards.add(card(card, "bridge", port.bridge()));
            if (port.vlan() != null) {
                cards.getLast().put("vlan", port.vlan());
            }
        } else if (forward.isEmpty()) {
            forwardPorts();
            cards.add(card(card, "forward", forward));
            machine.notes.add((card.network() == null ? "it is" : card.label() + " is not on network " + card.network() + " here, but")
                    + " reached by forwarded ports, " + forward + " (outside=inside). To give it its own address, use "
                    + BridgeMapping.optionFor(card) + (wishes.forward().isEmpty() ? "" : " without --forward"));
            if (card.vlan() != null) {
                machine.leaveOut(card.label(), "VLAN " + card.vlan() + ", which needs a bridge");
            }
        } else {
            machine.leaveOut(card.label(), card.describe() + ". It has no bridge here: name one with " + BridgeMapping.optionFor(card));
        }
    }

    private void forwardPorts() {
        forward.putAll(wishes.forward());
        if (forward.isEmpty()) {
            forward.put(windows ? SCREEN_OF_WINDOWS : SSH_OUTSIDE, windows ? SCREEN_OF_WINDOWS : SSH);
        }
    }

    private Map<String, Object> card(ForeignMachine.Card card, String way, Object value) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(way, value);
        if (card.mac() != null && card.mac().matches(MAC)) {
            fields.put("mac", card.mac());
        } else {
            machine.notes.add(card.label() + " gets a new MAC address: the source has " + (card.mac() == null ? "none" : "the invalid " + card.mac()));
        }
        fields.put("model", model(card));
        return fields;
    }

    private String model(ForeignMachine.Card card) {
        String had = card.model() == null ? "" : card.model().toLowerCase(Locale.ROOT).replaceFirst("-.*", "");
        if (had.matches("virtio|e1000e?")) {
            return had;
        }
        String model = windows ? "e1000e" : "virtio";
        if (!had.isEmpty()) {
            machine.leaveOut(card.label(), "its model " + card.model() + ". It becomes " + model);
        }
        return model;
    }

    List<Map<String, Object>> cards() {
        return cards;
    }

    /** Null for the one that the cluster gives it. On a bridge it is only where the probe asks. */
    String address() {
        return wishes.address();
    }

    int port() {
        if (!forward.isEmpty()) {
            return wishes.port() == 0 ? forward.firstKey() : wishes.port();
        }
        return wishes.port() != 0 ? wishes.port() : windows ? SCREEN_OF_WINDOWS : SSH;
    }

    Map<String, Object> probe() {
        Map<String, Object> probe = new LinkedHashMap<>();
        int inside = forward.getOrDefault(port(), 0);
        if (machine.agent) {
            probe.put("kind", "agent");
        } else if (HTTP.contains(inside)) {
            probe.put("kind", "http");
            probe.put("path", "/");
        } else if (inside == SSH) {
            // QEMU takes connections before the machine has booted: only an answer of its own counts.
            probe.put("kind", "command");
            probe.put("command", List.of(
                    "/bin/sh", "-c", "ssh-keyscan -T 4 -p ${port} ${address} 2>/dev/null | grep -q ."));
        } else if (inside == SCREEN_OF_WINDOWS) {
            probe.put("kind", "rdp");
            machine.notes.add("its probe asks Remote Desktop, which must be switched on in it");
        } else if (forward.isEmpty() && wishes.address() != null) {
            probe.put("kind", "tcp");
        } else {
            throw Failure.badInput("cannot choose a probe for " + machine.name + ". Add --agent if qemu-guest-agent"
                    + " runs in it, " + (forward.isEmpty() ? "or --address with the address configured in it" : "or forward the port of"
                    + " a web server, ssh or Remote Desktop, for example --forward 8080=80, or use --bridge with --address"));
        }
        probe.put("interval", "5s");
        probe.put("timeout", "5s");
        probe.put("startWithin", "10m");
        return probe;
    }
}
