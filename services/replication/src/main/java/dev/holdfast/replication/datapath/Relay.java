package dev.holdfast.replication.datapath;

import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.storage.mirror.Change;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The relay of one run with its links. A change counts as written when each link has confirmed it (rule M1). */
final class Relay implements Closeable {
    private final Map<String, DiskRelay.Export> exports;
    private final DiskRelay disks;
    /** Links that are being made. The node must know of them, and may release one before it is there. */
    private final Map<Long, LinkOrder.Target> connecting = new HashMap<>();

    private volatile List<MirrorLink> links = List.of();

    Relay(MachineSockets sockets, Map<String, DiskRelay.Export> exports) throws IOException {
        this.exports = Map.copyOf(exports);
        this.disks = new DiskRelay(sockets, this.exports, this::send);
    }

    private void send(Change change, Runnable done) {
        List<MirrorLink> present = links;
        if (present.isEmpty()) {
            done.run();
            return;
        }
        AtomicInteger unconfirmed = new AtomicInteger(present.size());
        Runnable confirmed = () -> {
            if (unconfirmed.decrementAndGet() == 0) {
                done.run();
            }
        };
        for (MirrorLink link : present) {
            link.send(change, confirmed);
        }
    }

    void connect(DataPath.Run run, LinkOrder order, Optional<PeerTls> tls) throws IOException {
        LinkOrder.Target target = order.target();
        synchronized (this) {
            connecting.put(target.generation(), target);
        }
        try {
            Route route = order.route().to(target.node(), tls);
            add(target, Tunnel.open(route, order.request(run), order.route().connectLimit(), MirrorRoute.ANSWER_LIMIT));
        } finally {
            synchronized (this) {
                connecting.remove(target.generation());
            }
        }
    }

    private synchronized void add(LinkOrder.Target target, Tunnel tunnel) throws IOException {
        if (connecting.remove(target.generation()) == null) {
            tunnel.close();
            throw new IOException("it was released");
        }
        links = Stream.concat(links.stream(), Stream.of(new MirrorLink(target, tunnel)))
                .toList();
    }

    Optional<MirrorLink> link(long generation) {
        return links.stream().filter(link -> link.generation() == generation).findFirst();
    }

    void release(long generation) {
        Optional<MirrorLink> released;
        synchronized (this) {
            connecting.remove(generation);
            released = link(generation);
            links = links.stream()
                    .filter(link -> link.generation() != generation)
                    .toList();
        }
        released.ifPresent(MirrorLink::release);
    }

    boolean cut(long sequence) {
        List<MirrorLink> present = links;
        present.forEach(link -> link.cut(sequence));
        return !present.isEmpty();
    }

    synchronized RelayStatus status() {
        Stream<RelayStatus.Link> unmade = connecting.values().stream()
                .map(target -> new RelayStatus.Link(target, null, Duration.ZERO, false, false, RelayStatus.Cuts.NONE));
        return new RelayStatus(
                exports,
                Stream.concat(links.stream().map(MirrorLink::status), unmade).toList());
    }

    @Override
    public synchronized void close() throws IOException {
        connecting.clear();
        links.forEach(link -> link.fail("its run is over"));
        disks.close();
    }
}
