package dev.holdfast.cluster.names;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Lets this process reach the nodes of the cluster it talks to by their host names, at the addresses they listen on. The
 * names are known to no name server; node processes have a hosts file of their own, and this leaves it alone.
 *
 * <p>A cluster may move to another network, and a process may talk to two: the JVM must not remember what a name meant
 * ({@code -Dsun.net.inetaddr.ttl=0}, as the launcher sets it).
 */
public final class NodeNames extends InetAddressResolverProvider {

    private static final Map<String, String> ADDRESSES = new ConcurrentHashMap<>();

    /** From now on the names of that cluster's nodes mean that cluster's addresses, in this process. */
    public static void use(ClusterConfig cluster) {
        cluster.nodes().forEach(node -> ADDRESSES.put(cluster.hostOf(node), cluster.addressOf(node)));
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        InetAddressResolver builtin = configuration.builtinResolver();
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                String address = ADDRESSES.get(host);
                if (address == null) {
                    return builtin.lookupByName(host, policy);
                }
                if (Addresses.isLiteral(address)) {
                    return Stream.of(InetAddress.getByAddress(host, InetAddress.ofLiteral(address).getAddress()));
                }
                List<InetAddress> found = new ArrayList<>();
                for (InetAddress each : builtin.lookupByName(address, policy).toList()) {
                    found.add(InetAddress.getByAddress(host, each.getAddress()));
                }
                return found.stream();
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                return builtin.lookupByAddress(address);
            }
        };
    }

    @Override
    public String name() {
        return "Holdfast's node names";
    }
}
