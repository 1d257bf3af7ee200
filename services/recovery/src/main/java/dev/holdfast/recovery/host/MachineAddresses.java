package dev.holdfast.recovery.host;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.plan.GuestPlan;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.qemu.monitor.GuestAgent;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the agents of this node's machines for their addresses. */
final class MachineAddresses {

    private static final Logger LOG = LoggerFactory.getLogger(MachineAddresses.class);

    /** QEMU serves one client of an agent at a time, so a probe or a snapshot may wait this long. */
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(1);

    private MachineAddresses() {}

    /** An agent refuses while a snapshot has it frozen, so what it named before stays until it answers. */
    static Map<String, List<String>> of(
            Collection<GuestState> guests, NodeFacts node, Map<String, List<String>> before) {
        Map<String, List<String>> found = new HashMap<>();
        for (GuestState guest : guests) {
            if (isWorthAsking(guest, node.node())) {
                try {
                    GuestAgent agent = new GuestAgent(MachineSockets.of(node.run(), guest.name()));
                    found.put(guest.name(), reachable(agent.addresses(ANSWERS_WITHIN)));
                } catch (IOException silent) {
                    LOG.debug("The agent of {} names no addresses: {}", guest.name(), silent.getMessage());
                    found.put(guest.name(), before.getOrDefault(guest.name(), List.of()));
                }
            }
        }
        return found;
    }

    /** Behind forwarded ports, its address is of no use to anybody. */
    private static boolean isWorthAsking(GuestState guest, String node) {
        MachineSpec machine = guest.spec().machine();
        return machine != null
                && machine.agent()
                && machine.network().stream().anyMatch(card -> card.bridge() != null)
                && guest.phase() instanceof GuestPhase.Running running
                && running.runner().node().equals(node)
                && running.answering();
    }

    /** Those by which another computer could reach it, IPv4 first. */
    static List<String> reachable(List<String> named) {
        return named.stream()
                .filter(MachineAddresses::isReachable)
                .distinct()
                .sorted(Comparator.comparing(address -> address.contains(":")))
                .limit(GuestPlan.MOST_ADDRESSES)
                .toList();
    }

    private static boolean isReachable(String text) {
        try {
            InetAddress address = InetAddress.ofLiteral(text);
            return !text.contains("%") && !address.isLoopbackAddress() && !address.isLinkLocalAddress();
        } catch (IllegalArgumentException noAddress) {
            return false;
        }
    }
}
