package dev.holdfast.setup.node;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.node.init.ClusterInit;
import dev.holdfast.node.init.ExistingData;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/** Makes the folders of a new cluster of machines, which a person then moves to them. */
public final class MachineFolders {

    private MachineFolders() {}

    /**
     * @param addresses of each node's machine
     * @throws Failure if a value is invalid, or a file exists
     */
    public static ClusterConfig create(
            ClusterFolder folder, Blueprint cluster, Map<String, String> addresses, Optional<String> domain) {
        refuseLoopbackBesideOthers(addresses);
        try {
            String id = Uuid.randomUuid().toString();
            ClusterConfig config = new ClusterConfig(
                    cluster.name(),
                    id,
                    new Addresses(addresses),
                    cluster.nodes(),
                    cluster.profile(),
                    cluster.registryUrl(),
                    cluster.dataset());
            ClusterConfig whole = config.secured(cluster.secure())
                    .inDomain(domain)
                    .reservingMemory()
                    .withGuestless(cluster.guestless());
            Files.createDirectories(folder.root());
            return new ClusterInit(folder).create(whole);
        } catch (ExistingData | InvalidConfig refused) {
            throw Failure.badInput(refused.getMessage());
        } catch (IOException | UncheckedIOException failed) {
            throw Failure.failed("cannot create a cluster in " + folder.root() + ": " + failed.getMessage(), failed);
        }
    }

    private static void refuseLoopbackBesideOthers(Map<String, String> byNode) {
        boolean someAreElsewhere = byNode.values().stream()
                .anyMatch(address -> Addresses.isLiteral(address) && !address.startsWith("127."));
        byNode.forEach((node, address) -> {
            if (someAreElsewhere
                    && (address.equals("localhost") || Addresses.isLiteral(address) && address.startsWith("127."))) {
                throw Failure.badInput("--address '" + node + "=" + address
                        + "': no other host reaches a loopback address. " + "Give the address that they use");
            }
        });
    }
}
