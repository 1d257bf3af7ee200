package dev.holdfast.operations.restore;

import dev.holdfast.backup.archive.Archive;
import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks for signs of life of the cluster that made a backup. No lease keeps a guest from running in two clusters. */
public final class OldCluster {

    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(3);

    private final ClusterConfig present;
    private final Predicate<Place> answers;

    /** Where a node or a guest took connections. */
    public record Place(String what, String host, int port) {}

    OldCluster(ClusterConfig present, Predicate<Place> answers) {
        this.present = present;
        this.answers = answers;
    }

    /** A backup that the log does not know can claim any cluster. */
    boolean made(Chosen backup) {
        return !backup.choice().knownToLog()
                || !present.clusterId().equals(backup.contents().clusterId());
    }

    /** Refuses if one of its nodes or guests answers. The present cluster's nodes and guests may have taken their addresses. */
    void requireSilent(List<Archive.Contents> backups, Collection<GuestState> presentGuests) {
        Set<String> own = ownAddresses().flatMap(OldCluster::resolved).collect(Collectors.toSet());
        List<CompletableFuture<List<Place>>> looks = backups.stream()
                .flatMap(backup -> places(backup, presentGuests))
                .distinct()
                .map(place -> CompletableFuture.supplyAsync(
                        () -> resolved(place.host()).noneMatch(own::contains) && answers.test(place)
                                ? List.of(place)
                                : List.<Place>of(),
                        Thread::startVirtualThread))
                .toList();
        List<String> alive = looks.stream()
                .flatMap(look -> look.join().stream())
                .map(place -> "%s answers at %s:%d".formatted(place.what(), place.host(), place.port()))
                .toList();
        if (!alive.isEmpty()) {
            throw Failure.failed(
                    "the old cluster is not gone: " + String.join("; ", alive) + ". A guest must not run in both. "
                            + "Power the old hosts off, or stop what answers there, then run this command again");
        }
    }

    private static Stream<Place> places(Archive.Contents backup, Collection<GuestState> presentGuests) {
        List<Place> places = new ArrayList<>();
        backup.nodeAddresses()
                .forEach((node, host) ->
                        Ports.WITHOUT_BROKER.forEach(port -> places.add(new Place("old node " + node, host, port))));
        GuestSpec guest = backup.spec();
        boolean isTakenOver = presentGuests.stream()
                .anyMatch(other -> !other.runners().isEmpty()
                        && other.spec().port() == guest.port()
                        && guest.address() != null
                        && guest.address().equals(other.spec().address()));
        if (guest.address() != null && !isTakenOver) {
            places.add(new Place("guest " + guest.name(), guest.address(), guest.port()));
        }
        return places.stream();
    }

    private Stream<String> ownAddresses() {
        return switch (present.reach()) {
            case Addresses addresses -> addresses.byNode().values().stream();
            case Net net -> present.nodes().stream().map(node -> net.real(present.idOf(node)));
        };
    }

    /** The name itself, and its addresses. */
    private static Stream<String> resolved(String host) {
        try {
            return Stream.concat(
                    Stream.of(host), Stream.of(InetAddress.getAllByName(host)).map(InetAddress::getHostAddress));
        } catch (UnknownHostException gone) {
            return Stream.of(host);
        }
    }

    /** Whether it takes a connection. Nothing is sent. */
    public static boolean connects(Place place) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(place.host(), place.port()), (int) CONNECT_WITHIN.toMillis());
            return true;
        } catch (IOException | IllegalArgumentException silent) {
            return false;
        }
    }
}
