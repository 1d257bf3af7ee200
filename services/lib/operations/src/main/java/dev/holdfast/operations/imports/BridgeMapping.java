package dev.holdfast.operations.imports;

import dev.holdfast.operations.imports.format.ForeignMachine;
import dev.holdfast.view.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Which bridge each network of a source gets here. Networks that were apart stay apart, unless a person joins them by name. */
final class BridgeMapping {

    /** A bridge, and a VLAN on it or null. */
    record Port(String bridge, Integer vlan) {}

    private static final Pattern OPTION = Pattern.compile("(?:(.+)=)?([^=:]+)(?::([0-9]{1,4}))?");
    private static final String UNNAMED = "unnamed";

    private final Map<String, Port> ports = new HashMap<>();

    /** @param options each {@code [NETWORK=]BRIDGE[:VLAN]}; one without a network is for the only one that is left */
    BridgeMapping(List<ForeignMachine.Card> cards, List<String> options) {
        List<String> networks =
                cards.stream().map(BridgeMapping::network).distinct().toList();
        for (String option : options.stream()
                .sorted(Comparator.comparing(each -> !each.contains("=")))
                .toList()) {
            Matcher parts = OPTION.matcher(option);
            if (!parts.matches()) {
                throw Failure.badInput(
                        "--bridge " + option + " must be BRIDGE or NETWORK=BRIDGE, with :VLAN behind it if needed");
            }
            List<String> meant = networks.stream()
                    .filter(name -> !ports.containsKey(name) && (parts.group(1) == null || name.equals(parts.group(1))))
                    .toList();
            if (meant.size() != 1 && !networks.isEmpty()) {
                throw Failure.badInput("--bridge %s: the machine's networks are %s. Give each its bridge, once: %s"
                        .formatted(
                                option,
                                String.join(", ", networks),
                                networks.stream().map(BridgeMapping::option).collect(Collectors.joining(" "))));
            }
            meant.forEach(name -> ports.put(
                    name, new Port(parts.group(2), parts.group(3) == null ? null : Integer.valueOf(parts.group(3)))));
        }
        for (String name : networks) {
            if (isHere(name) && !ports.containsValue(new Port(name, null))) {
                ports.putIfAbsent(name, new Port(name, null));
            }
        }
    }

    /** A card's own VLAN counts before that of its network. */
    Optional<Port> of(ForeignMachine.Card card) {
        return Optional.ofNullable(ports.get(network(card)))
                .map(port -> card.vlan() == null ? port : new Port(port.bridge(), card.vlan()));
    }

    /** What to type to give the card a bridge. */
    static String optionFor(ForeignMachine.Card card) {
        return card.network() == null ? "--bridge BRIDGE" : option(card.network());
    }

    private static String option(String network) {
        return network.matches("[\\w./-]+")
                ? "--bridge " + network + "=BRIDGE"
                : "--bridge '" + network.replace("'", "'\\''") + "=BRIDGE'";
    }

    private static String network(ForeignMachine.Card card) {
        return Objects.requireNonNullElse(card.network(), UNNAMED);
    }

    private static boolean isHere(String bridge) {
        return bridge.matches("[\\w.-]+") && Files.isDirectory(Path.of("/sys/class/net", bridge, "bridge"));
    }
}
