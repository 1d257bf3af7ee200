package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.node.HostNetworks;
import dev.holdfast.core.node.Subnet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Says which paths the guards of some machines will have to each other. It refuses nothing: a path can be added at any time. */
final class PathSurvey {
    /**
     * @param address the IPv4 address of its node
     * @param reaches whether it gets an answer from the guards' port of that address; true if that cannot be tried
     */
    record Host(String node, String address, HostNetworks networks, Predicate<String> reaches) {}

    private final Map<List<Subnet>, List<String>> pairsByNetworks = new LinkedHashMap<>();
    private final Set<String> silent = new TreeSet<>();

    void compare(Host one, Host other) {
        works(one, one.address(), other, other.address());
        List<Subnet> further = one
                .networks()
                .sharedWith(other.address(), other.networks().addresses())
                .stream()
                .filter(shared -> works(one, shared.local(), other, shared.remote()))
                .map(HostNetworks.Shared::subnet)
                .toList();
        pairsByNetworks.computeIfAbsent(further, _ -> new ArrayList<>()).add(one.node() + " and " + other.node());
    }

    private boolean works(Host one, String ofOne, Host other, String ofOther) {
        boolean there = reaches(one, other, ofOther);
        return reaches(other, one, ofOne) && there;
    }

    private boolean reaches(Host from, Host to, String address) {
        boolean answered = from.reaches().test(address);
        if (!answered) {
            silent.add(to.node() + " (" + address + ")");
        }
        return answered;
    }

    /** @param all what to call the compared pairs if they are all alike */
    List<String> lines(String all) {
        List<String> lines = new ArrayList<>();
        if (!silent.isEmpty()) {
            lines.add(
                    ("warning: UDP port %d does not answer on %s. Guards need it to keep guests running while the log is away. "
                                    + "Check the cables, and open the firewall there:%n%s")
                            .formatted(
                                    Ports.GUARD,
                                    String.join(", ", silent),
                                    PortCheck.rules("udp", List.of(Ports.GUARD))));
        }
        pairsByNetworks.forEach((networks, pairs) ->
                lines.add(describe(pairsByNetworks.size() == 1 ? all : String.join(", ", pairs), networks)));
        return lines;
    }

    private static String describe(String pairs, List<Subnet> networks) {
        return networks.isEmpty()
                ? "There is only one path between " + pairs + ". Guests stop if it fails, as when a switch restarts. "
                        + "You can add a second network or a bond at any time. See docs/networks.md."
                : "Second path between " + pairs + ": "
                        + networks.stream().map(Subnet::toString).collect(Collectors.joining(", ")) + ".";
    }
}
