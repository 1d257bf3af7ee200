package dev.holdfast.operations.takeover;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.takeover.NoticeAnswer;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.operations.restore.OldCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Looks for signs of life of the other nodes and their guests (rule T2). Their silence proves nothing, so a person must still say that they
 * are off.
 *
 * @param cluster the old one
 */
public record OldHosts(ClusterConfig cluster, List<String> lost) {

    /** One sentence for each node or guest that answers. All are asked at once. */
    public List<String> signsOfLife(Collection<GuestSpec> guests) {
        Stream<Supplier<Optional<String>>> nodes = lost.stream().map(node -> () -> ofNode(node));
        Stream<Supplier<Optional<String>>> services = guests.stream().map(guest -> () -> ofGuest(guest));
        List<CompletableFuture<Optional<String>>> answers = Stream.concat(nodes, services)
                .map(question -> CompletableFuture.supplyAsync(question, Thread::startVirtualThread))
                .toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).toList();
    }

    /** A node that has heard of a takeover answers too, but runs nothing. */
    private Optional<String> ofNode(String node) {
        String address = cluster.addressOf(node);
        List<CompletableFuture<Boolean>> ports = Ports.ALL.stream()
                .map(port -> CompletableFuture.supplyAsync(
                        () -> OldCluster.connects(new OldCluster.Place(node, address, port)),
                        Thread::startVirtualThread))
                .toList();
        boolean answers = ports.stream().anyMatch(CompletableFuture::join)
                && NoticeAnswer.ask(address, cluster.clusterId())
                        .filter(NoticeAnswer::isDown)
                        .isEmpty();
        return answers ? Optional.of("node " + node + " answers at " + address) : Optional.empty();
    }

    private static Optional<String> ofGuest(GuestSpec guest) {
        boolean answers = guest.address() != null
                && guest.port() > 0
                && !isOfThisHost(guest.address())
                && OldCluster.connects(new OldCluster.Place(guest.name(), guest.address(), guest.port()));
        return answers
                ? Optional.of("guest " + guest.name() + " answers at " + guest.address() + ":" + guest.port())
                : Optional.empty();
    }

    private static boolean isOfThisHost(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException unknown) {
            return false;
        }
    }
}
