package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.DeleteVolume;
import dev.holdfast.core.event.GuestEvent.GuestOrder;
import dev.holdfast.core.event.GuestEvent.HoldReplication;
import dev.holdfast.core.event.GuestEvent.ReplicateFinal;
import dev.holdfast.core.event.GuestEvent.ReplicateNow;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.VolumeOrder;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.replication.mirror.MirrorNode;
import dev.holdfast.replication.mirror.Mirrors;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runs that were started on this node, and the orders about them. */
final class OwnedRuns implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OwnedRuns.class);
    private static final Duration UNDER_WAY = Duration.ofSeconds(30);

    private final Owner owner;
    private final MirrorNode node;
    private final VolumeDriver driver;
    private final Supplier<Duration> clock;
    private final Consumer<ReplicaReport> reports;
    private final GuardClient guard;
    private final SnapshotSender sender;
    private final Mirrors mirrors;
    private final Retention retention;
    private final GuestPolicies policies;
    private final KeptSnapshots kept;
    private final Function<StartGuest, Placeholders> placeholders;
    // By storage name: a guest's name may pass to another guest.
    private final Map<String, OwnedGuest> owned = new ConcurrentHashMap<>();
    private final Map<String, StartGuest> started = new ConcurrentHashMap<>();
    // By the guest's name.
    private final Map<String, StartGuest> heard = new ConcurrentHashMap<>();

    /** By volume, the epoch of its newest start or deletion. A last copy gives way to it, because both wait in one queue. */
    private final Map<String, Long> waitingEpochs = new ConcurrentHashMap<>();

    private final Map<String, DiskGrowth> growths = new ConcurrentHashMap<>();
    private final Map<String, HoldReplication> holds = new ConcurrentHashMap<>();

    OwnedRuns(
            Owner owner,
            MirrorNode node,
            GuardClient guard,
            SnapshotSender sender,
            Mirrors mirrors,
            Retention retention,
            Function<StartGuest, Placeholders> placeholders) {
        this.owner = owner;
        this.node = node;
        this.driver = node.driver();
        this.clock = node.clock();
        this.reports = node.reports();
        this.guard = guard;
        this.sender = sender;
        this.mirrors = mirrors;
        this.retention = retention;
        this.policies = retention.policies();
        this.kept = retention.kept();
        this.placeholders = placeholders;
    }

    /** As soon as the order is read; {@link #own} follows in its volume's turn. */
    void hear(StartGuest start) {
        heard.put(start.guest(), start);
        waitingEpochs.merge(start.spec().storageName(), start.epoch(), Math::max);
    }

    /** As soon as the order is read. */
    void hear(DeleteVolume delete) {
        waitingEpochs.merge(delete.storageName(), delete.epoch(), Math::max);
    }

    /** As soon as the order is read; {@link #hold} follows in its volume's turn. */
    void hear(HoldReplication hold) {
        holds.put(hold.guest(), hold);
    }

    /** Has each run follow its newest specification. To be called often, by one thread. */
    void followSpecifications() {
        owned.forEach((volume, guest) ->
                guest.replicateTo(policies.targets(started.get(volume).guest())));
        growths.forEach((name, growth) -> node.known().apply(name).ifPresent(growth::look));
    }

    void own(StartGuest start) {
        String volume = start.spec().storageName();
        OwnedGuest before = owned.remove(volume);
        if (before != null) {
            before.close();
        }
        started.put(volume, start);
        try {
            sender.begins(start);
        } catch (IOException unreadable) {
            LOG.warn("cannot tell which snapshot {} started from: {}", start.guest(), unreadable.getMessage());
        }
        GuardedRun run = new GuardedRun(start, guard, placeholders);
        OwnedGuest now = new OwnedGuest(
                start,
                owner,
                run,
                new SnapshotTaker(
                        start,
                        owner,
                        run,
                        driver,
                        clock,
                        reports,
                        () -> node.known().apply(start.guest())),
                clock,
                reports,
                peer -> feed(start, peer),
                () -> retention.retain(
                        start.guest(), volume, start.spec().replication().keep()));
        now.replicateTo(policies.targets(start.guest()));
        HoldReplication hold = holds.get(start.guest());
        // The two come on different topics; an order about a run is always given after the order to start it.
        if (hold != null && hold.epoch() == start.epoch()) {
            now.hold(hold.hold());
        }
        owned.put(volume, now);
        if (start.spec().machine() != null) {
            mirrors.own(
                    start, now, () -> placeholders.apply(start).address(), () -> run.state() == OwnedProcess.State.RUN);
            growths.put(
                    start.guest(),
                    new DiskGrowth(
                            start,
                            driver.livePath(volume),
                            MachineSockets.of(guard.runFolder(), start.guest()),
                            () -> run.state() == OwnedProcess.State.RUN,
                            reports,
                            node.carries()::test));
        }
    }

    /** Sends a guest's snapshots to a node, from the next one that is taken. */
    private TargetFeed feed(StartGuest start, String peer) {
        SnapshotSender namedFirst = new NamedFirstSender(
                sender.from(start.spec().storageName(), start.epoch()),
                () -> kept.missing(start.guest(), owner.node(), peer),
                clock);
        return new TargetFeed(
                start.guest(), owner, peer, start.spec().replication().interval(), namedFirst, reports, clock);
    }

    void hold(HoldReplication order) {
        OwnedGuest guest = owned.get(volumeOf(order));
        if (guest != null && guest.epoch() == order.epoch()) {
            guest.hold(order.hold());
        }
    }

    void replicateNow(ReplicateNow order) {
        OwnedGuest guest = owned.get(volumeOf(order));
        if (guest != null && guest.epoch() == order.epoch()) {
            guest.replicateTo(policies.targets(order.guest()));
            guest.replicateNow(order.command());
        } else {
            reports.accept(new ReplicaReport.SnapshotDropped(
                    order.guest(),
                    owner.node(),
                    owner.incarnation(),
                    order.epoch(),
                    0,
                    "it does not run here under epoch " + order.epoch(),
                    null,
                    order.command()));
        }
    }

    List<CopyStatus> copies() {
        return owned.values().stream()
                .flatMap(guest -> guest.status().stream())
                .sorted(Comparator.comparing(CopyStatus::guest))
                .toList();
    }

    void replicateFinal(ReplicateFinal order) {
        try {
            OwnedGuest guest = owned.get(volumeOf(order));
            if (guest != null && guest.epoch() == order.epoch()) {
                guest.endSchedule(UNDER_WAY);
            }
            StateWait.await(node.peers());
            GuestState state = node.known().apply(order.guest()).orElse(null);
            BooleanSupplier isOvertaken = () -> waitingEpochs.getOrDefault(order.storageName(), 0L) > order.epoch();
            new LastIncrement(owner, driver, clock, sender, reports, guard.runFolder())
                    .carryOut(order, started.get(order.storageName()), state, () -> mayRun(order), isOvertaken);
            retention.onOwner(order.guest(), order.storageName());
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** It may have been renamed and started since the order was given. */
    private boolean mayRun(ReplicateFinal order) {
        return !(guard.list() instanceof Answer.Given<List<GuestView>> given)
                || given.value().stream()
                        .anyMatch(view -> view.guest().equals(order.guest())
                                || Optional.ofNullable(heard.get(view.guest()))
                                        .filter(start ->
                                                start.spec().storageName().equals(order.storageName()))
                                        .isPresent());
    }

    /** An order about a run has none of its own. */
    String volumeOf(GuestOrder order) {
        if (order instanceof VolumeOrder named) {
            return named.storageName();
        }
        StartGuest start = heard.get(order.guest());
        return start == null ? order.guest() : start.spec().storageName();
    }

    /** Lets go of an earlier run of the volume that is to be deleted. */
    void endBefore(DeleteVolume order) {
        OwnedGuest guest = owned.get(order.storageName());
        if (guest != null && guest.epoch() < order.epoch()) {
            owned.remove(order.storageName()).close();
        }
    }

    @Override
    public void close() {
        owned.values().forEach(OwnedGuest::close);
    }
}
