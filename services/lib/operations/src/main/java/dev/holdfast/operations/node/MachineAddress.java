package dev.holdfast.operations.node;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.view.Failure;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The address of a machine as it goes on the log. Running nodes ask no name server, so a name is resolved here. */
public final class MachineAddress {

    private MachineAddress() {}

    /** @throws Failure if it is neither an IPv4 address nor the name of one, or cannot be that node's */
    public static String of(String node, String given, ClusterConfig cluster) {
        try {
            InetAddress address = resolve(new Addresses(Map.of(node, given)).byNode().get(node));
            String text = address.getHostAddress();
            boolean allOnLoopback = cluster.voters().stream().allMatch(voter -> cluster.addressOf(voter).startsWith("127."));
            if (address.isMulticastAddress() || address.isLoopbackAddress() && !allOnLoopback) {
                throw Failure.badInput("address '" + given + "': no other host reaches " + node + " at " + text + ". Give the address they use");
            }
            for (String other : cluster.nodes()) {
                if (!other.equals(node) && List.of(given, text).contains(cluster.addressOf(other))) {
                    throw Failure.badInput("address '" + given + "' belongs to node " + other + ". Give " + node + " its own address");
                }
            }
            return text;
        } catch (InvalidConfig invalid) {
            throw Failure.badInput(invalid.getMessage());
        } catch (UnknownHostException unknown) {
            throw Failure.badInput("address '" + given + "': the name does not resolve to an IPv4 address on this host. "
                    + "Give the IPv4 address");
        }
    }

    private static InetAddress resolve(String name) throws UnknownHostException {
        return Stream.of(InetAddress.getAllByName(name))
                .filter(Inet4Address.class::isInstance)
                .findFirst()
                .orElseThrow(() -> new UnknownHostException(name));
    }
}
