package dev.holdfast.core.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The networks by which a host may reach other hosts, beside that of its node's address.
 *
 * @param networks the host's addresses in them, as {@code 10.88.0.11/24}. A guard uses the first few
 */
public record HostNetworks(List<String> networks) {
    public static final HostNetworks NONE = new HostNetworks(List.of());

    private static final int MOST = 16;
    /** Ethernet or InfiniBand. A tunnel has a shorter hardware address, or none. */
    private static final Pattern OF_CARD = Pattern.compile("(\\p{XDigit}{2}:){5,}\\p{XDigit}{2}");
    /** These look like cards. They are private bridges of containers and hypervisors, or run on top of another network. */
    private static final Pattern NO_WIRE =
            Pattern.compile("br-\\p{XDigit}{12}|(docker|podman|cni|virbr|lx[cd]br|incusbr|tap|zt|vxlan|flannel).*");
    /** Loopback and link-local. */
    private static final Pattern OF_THIS_HOST = Pattern.compile("(127|169\\.254)\\..*");

    /** A network that two hosts are in, and the address of each there. */
    public record Shared(Subnet subnet, String local, String remote) {}

    public HostNetworks {
        networks = networks.stream()
                .filter(network -> Subnet.parse(network).isPresent())
                .distinct()
                .limit(MOST)
                .toList();
    }

    /**
     * Those that may still work when the network of the node's own address does not. Nodes on loopback have none.
     *
     * <p>The VLANs of one card have its hardware address. So the first network of each card comes before the second of any. A bridge
     * may have an address of its own, and then looks like a card. So direct cables, known by their prefix, come first among equals.
     */
    public static HostNetworks beside(String own, List<HostInterface> cards) {
        Map<String, String> cardByNetwork = new TreeMap<>();
        cards.stream()
                .filter(card -> !own.startsWith("127.") && !card.has(own) && isWire(card))
                .forEach(card -> card.addresses().forEach(network -> cardByNetwork.put(network, card.hardware())));
        cardByNetwork.keySet().removeIf(OF_THIS_HOST.asMatchPredicate());
        Map<String, Integer> networksOfCard = new HashMap<>();
        cards.stream().filter(card -> card.has(own)).forEach(card -> networksOfCard.put(card.hardware(), 1));
        Map<String, Integer> rank = new HashMap<>();
        cardByNetwork.forEach((network, card) -> rank.put(network, networksOfCard.merge(card, 1, Integer::sum)));
        return new HostNetworks(cardByNetwork.keySet().stream()
                .sorted(Comparator.<String, Integer>comparing(rank::get)
                        .thenComparing(network -> !isOfTwoHosts(network)))
                .toList());
    }

    /** Those in a range that a person has chosen, on whatever interface. */
    public static HostNetworks within(Subnet range, List<HostInterface> cards) {
        return new HostNetworks(cards.stream()
                .flatMap(card -> card.addresses().stream())
                .filter(network -> range.contains(addressIn(network)))
                .sorted()
                .toList());
    }

    private static boolean isOfTwoHosts(String network) {
        return network.endsWith("/30") || network.endsWith("/31");
    }

    private static boolean isWire(HostInterface card) {
        return OF_CARD.matcher(card.hardware()).matches()
                && card.names().stream().noneMatch(NO_WIRE.asMatchPredicate());
    }

    /** Without their prefixes. */
    public List<String> addresses() {
        return networks.stream().map(HostNetworks::addressIn).toList();
    }

    /**
     * Each network that the other host is in too, once.
     *
     * @param node the address of that host's node: its network is left out
     * @param others the further addresses of that host
     */
    public List<Shared> sharedWith(String node, List<String> others) {
        List<String> own = addresses();
        List<Shared> shared = new ArrayList<>();
        for (String network : networks) {
            Subnet subnet = Subnet.parse(network).orElseThrow();
            if (!subnet.contains(node) && shared.stream().map(Shared::remote).noneMatch(subnet::contains)) {
                // A private bridge has the same address on each host.
                others.stream()
                        .filter(other -> subnet.contains(other) && !own.contains(other))
                        .findFirst()
                        .ifPresent(other -> shared.add(new Shared(subnet, addressIn(network), other)));
            }
        }
        return shared;
    }

    private static String addressIn(String network) {
        return network.replaceFirst("/.*", "");
    }
}
