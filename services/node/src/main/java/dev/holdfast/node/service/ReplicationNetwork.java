package dev.holdfast.node.service;

import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.core.node.HostNetworks;
import dev.holdfast.core.node.Subnet;
import dev.holdfast.host.lookup.Poller;
import dev.holdfast.host.network.InterfaceList;
import dev.holdfast.replication.transport.PipeRoute;
import dev.holdfast.replication.transport.TcpListeners;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The network that node.yaml gives to replication. The file and this machine's addresses may change while the node runs. */
final class ReplicationNetwork implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationNetwork.class);
    private static final Duration EVERY = Duration.ofSeconds(2);

    private final NodeConfig config;
    private final NodeFolder folder;
    private final TcpListeners listeners;
    private final Poller<HostNetworks> own;
    private String lastTrouble = "";

    /** @param taker gets the connections that arrive in that network */
    ReplicationNetwork(NodeConfig config, NodeFolder folder, PipeRoute.Taker taker) {
        this.config = config;
        this.folder = folder;
        this.listeners = new TcpListeners(Ports.REPLICATION, taker);
        this.own = new Poller<>("replication-network", EVERY, HostNetworks.NONE, this::look);
    }

    /**
     * Another machine's address in a subnet of that network which this machine is in too.
     *
     * @param usual the address of its node
     */
    Optional<String> addressOf(String usual, List<HostInterface> cards) {
        List<String> addresses = cards.stream()
                .flatMap(card ->
                        new HostNetworks(card.addresses()).addresses().stream().sorted())
                .toList();
        return own.newest().sharedWith(usual, addresses).stream().findFirst().map(HostNetworks.Shared::remote);
    }

    private HostNetworks look(HostNetworks before) {
        try {
            Optional<Subnet> range =
                    ConfigFile.readNode(folder.nodeYaml()).replication().network();
            HostNetworks found =
                    range.isPresent() ? HostNetworks.within(range.get(), InterfaceList.read()) : HostNetworks.NONE;
            // Behind sshd there must be no other way in.
            if (config.replication().ssh().isEmpty()) {
                String usual = InetAddress.getByName(config.address()).getHostAddress();
                listeners.listenOn(found.addresses().stream()
                        .filter(address -> !address.equals(usual))
                        .toList());
            }
            warn(range.isPresent() && found.networks().isEmpty() ? "this host has no address in " + range.get() : "");
            return found;
        } catch (IOException | UncheckedIOException | IllegalArgumentException unreadable) {
            warn("the last value stays, because: " + unreadable.getMessage());
            return before;
        }
    }

    private void warn(String trouble) {
        if (!trouble.isEmpty() && !trouble.equals(lastTrouble)) {
            LOG.warn("replication.network: {}", trouble);
        }
        lastTrouble = trouble;
    }

    @Override
    public void close() {
        own.close();
        listeners.close();
    }
}
