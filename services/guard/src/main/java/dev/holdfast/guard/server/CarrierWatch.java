package dev.holdfast.guard.server;

import dev.holdfast.core.node.HostInterface;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.network.GuestAddress;
import dev.holdfast.host.network.InterfaceList;
import dev.holdfast.host.network.Tap;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Knows which interfaces have no carrier. A thread of its own asks the kernel, because that may wait for a lock. */
@NullMarked
final class CarrierWatch {

    private static final Duration POLL = Duration.ofMillis(200);

    /** Stands for the interface that has the node's own address. No interface can have this name. */
    private static final String OF_NODE = "/";

    private final Thread thread = Thread.ofPlatform().daemon().name("carriers").unstarted(this::run);
    private volatile String nodeAddress = "";
    private volatile boolean hasGuests;
    private volatile Set<String> down = Set.of();

    /** Of the watch's thread. An interface may lose its address with its carrier. */
    private String nodeInterface = "";

    void nodeIsAt(String address) {
        nodeAddress = address;
    }

    /** The epochs of those runs that have a carrier on any of their networks. Does not block. */
    List<Long> serving(List<StartOrder> living) {
        hasGuests = !living.isEmpty();
        if (hasGuests && thread.getState() == Thread.State.NEW) {
            thread.start();
        }
        return serving(living, down);
    }

    static List<Long> serving(List<StartOrder> living, Set<String> withoutCarrier) {
        return living.stream()
                .filter(order -> !withoutCarrier.containsAll(interfacesOf(order)))
                .map(StartOrder::epoch)
                .toList();
    }

    /** A guest without a network of its own is reached at its node's address. */
    private static List<String> interfacesOf(StartOrder order) {
        List<String> own = Stream.concat(
                        Stream.ofNullable(order.address()).map(GuestAddress::interfaceName),
                        order.taps().stream().map(Tap::bridge))
                .toList();
        return own.isEmpty() ? List.of(OF_NODE) : own;
    }

    private void run() {
        while (true) {
            try {
                down = hasGuests ? withoutCarrier(InterfaceList.read()) : Set.of();
            } catch (IOException | RuntimeException | LinkageError unknown) {
                // A guest counts as serving unless the opposite is known. Uncaught, this would end the guard.
                down = Set.of();
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    Set<String> withoutCarrier(List<HostInterface> all) {
        Set<String> names = new HashSet<>();
        for (HostInterface each : all) {
            if (each.addresses().stream().anyMatch(address -> address.startsWith(nodeAddress + "/"))
                    && !each.names().isEmpty()) {
                nodeInterface = each.names().getFirst();
            }
            if (!each.carrier().isPresent()) {
                names.addAll(each.names());
            }
        }
        if (names.contains(nodeInterface)) {
            names.add(OF_NODE);
        }
        return names;
    }
}
