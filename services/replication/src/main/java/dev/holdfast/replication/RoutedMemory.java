package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.ReplicateFinal;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.qemu.monitor.MemoryFolder;
import dev.holdfast.replication.transfer.Hello;
import dev.holdfast.replication.transfer.MemoryOffer;
import dev.holdfast.replication.transfer.MemorySender;
import dev.holdfast.replication.transport.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings the memories of virtual machines to other nodes, by the way that the copies of their disks take. */
public final class RoutedMemory implements LastMemory {

    private static final Logger LOG = LoggerFactory.getLogger(RoutedMemory.class);

    private final Owner owner;
    private final MemoryFolder memories;
    private final MemorySender sender;
    private final Function<String, Route> routes;
    private final Function<String, Optional<Incarnation>> incarnations;

    /**
     * @param memories of this node
     * @param routes the way to a node; asked each time
     * @param connectLimit how long the way there may take
     * @param stallLimit by {@link Stall}
     * @param incarnations the newest incarnation of a node that was read on the log
     */
    public RoutedMemory(
            Owner owner, MemoryFolder memories, Function<String, Route> routes, Duration connectLimit, Duration stallLimit,
            Function<String, Optional<Incarnation>> incarnations) {
        this.owner = owner;
        this.memories = memories;
        this.sender = new MemorySender(connectLimit, stallLimit);
        this.routes = routes;
        this.incarnations = incarnations;
    }

    /** Why a node would not take the memory of a machine that runs here; empty if it would. */
    public Optional<String> refusal(String node, MemoryFolder.Label label, long bytes) {
        return incarnations.apply(node)
                .map(known -> sender.ask(routes.apply(node), offer(label, label.guest(), node, known, "", bytes)))
                .orElseGet(() -> Optional.of(node + " has sent no heartbeat since this node started"));
    }

    @Override
    public void send(ReplicateFinal order, Snapshot last, Duration within) {
        try {
            Optional<MemoryFolder.Leaving> memory = memories.leaving(order.guest(), order.epoch());
            if (memory.isPresent()) {
                MemoryOffer offer = offer(
                        memory.get().label(), order.storageName(), order.target(), order.targetIncarnation(), last.id(),
                        Files.size(memory.get().file()));
                sender.send(routes.apply(order.target()), offer, memory.get().file(), within).ifPresent(why ->
                        LOG.warn("{} boots on {}, as its memory did not get there: {}", order.guest(), order.target(), why));
            }
            // Used or not, it is never sent with other disks.
            memories.forget(order.guest());
        } catch (IOException | RuntimeException failed) {
            // Whatever it is: the disks have to follow.
            LOG.warn("the memory of {} is not sent to {}: {}", order.guest(), order.target(), failed.toString());
        }
    }

    private MemoryOffer offer(
            MemoryFolder.Label label, String volume, String target, Incarnation known, String snapshot, long bytes) {
        return new MemoryOffer(
                new Hello(
                        label.guest(), label.epoch(), owner.node(), owner.incarnation(), target, known, snapshot, List.of(),
                        Optional.empty(), volume),
                label.host(), bytes);
    }
}
