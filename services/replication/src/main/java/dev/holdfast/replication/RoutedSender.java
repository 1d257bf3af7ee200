package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.transfer.Hello;
import dev.holdfast.replication.transfer.Progress;
import dev.holdfast.replication.transfer.ReplicaSender;
import dev.holdfast.replication.transfer.SendOutcome;
import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Sends snapshots, each over a connection of its own to the incarnation of the target that the log shows then. */
public final class RoutedSender implements SnapshotSender {

    private static final Duration STORE_LIMIT = Duration.ofSeconds(60);

    private final String node;
    private final Incarnation incarnation;
    private final ReplicaSender sender;
    private final RunAncestors beginnings;
    private final Function<String, Route> routes;
    private final Function<String, Optional<Incarnation>> incarnations;

    /**
     * @param routes the way to a node; asked for each transfer
     * @param connectLimit how long the way there may take
     * @param stallLimit by {@link Stall}
     * @param bandwidth shared by all transfers of this node
     * @param incarnations the newest incarnation of a node that was read on the log
     */
    public RoutedSender(
            String node,
            Incarnation incarnation,
            VolumeDriver driver,
            RunAncestors beginnings,
            Function<String, Route> routes,
            Duration connectLimit,
            Duration stallLimit,
            Bandwidth bandwidth,
            Function<String, Optional<Incarnation>> incarnations) {
        this.node = node;
        this.incarnation = incarnation;
        this.sender = new ReplicaSender(
                driver, new ReplicaSender.Config(connectLimit, stallLimit, STORE_LIMIT), bandwidth);
        this.beginnings = beginnings;
        this.routes = routes;
        this.incarnations = incarnations;
    }

    @Override
    public void begins(StartGuest start) throws IOException {
        beginnings.begins(start);
    }

    @Override
    public Sent send(String guest, Snapshot snapshot, String target, Consumer<Progress> progress) {
        return send(guest, guest, snapshot.epoch(), snapshot, target, progress);
    }

    @Override
    public SnapshotSender from(String volume) {
        return (guest, snapshot, target, progress) -> send(guest, volume, snapshot.epoch(), snapshot, target, progress);
    }

    @Override
    public SnapshotSender from(String volume, long epoch) {
        return (guest, snapshot, target, progress) -> send(guest, volume, epoch, snapshot, target, progress);
    }

    private Sent send(String guest, String volume, long epoch, Snapshot snapshot, String target, Consumer<Progress> progress) {
        Optional<Incarnation> known = incarnations.apply(target);
        if (known.isEmpty()) {
            return new Sent.Failed(target + " has sent no heartbeat since this node started");
        }
        try {
            Hello hello = new Hello(
                    guest, epoch, node, incarnation, target, known.get(), snapshot.id(),
                    sender.bases(volume, snapshot.id()), Optional.of(beginnings.of(guest, volume, epoch, target)), volume);
            return switch (sender.send(routes.apply(target), hello, progress)) {
                case SendOutcome.Stored stored when stored.snapshot().id().equals(snapshot.id()) ->
                    new Sent.Arrived(stored.bytes());
                // The rest of an older one, whose transfer had been cut: this one comes now.
                case SendOutcome.Stored older -> send(guest, volume, epoch, snapshot, target, progress);
                case SendOutcome.Unusable kept when kept.snapshot().id().equals(snapshot.id()) ->
                    new Sent.Unusable(kept.detail());
                case SendOutcome.Unusable older -> send(guest, volume, epoch, snapshot, target, progress);
                case SendOutcome.Refused refused -> new Sent.Failed(refused.refusal().detail());
                case SendOutcome.Failed failed -> new Sent.Failed(failed.reason() + ": " + failed.detail());
            };
        } catch (IOException | RuntimeException failed) {
            // Whatever it is, the caller must report it and try again.
            return new Sent.Failed(Failure.describe(failed));
        }
    }
}
