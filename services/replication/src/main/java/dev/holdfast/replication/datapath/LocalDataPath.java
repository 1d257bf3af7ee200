package dev.holdfast.replication.datapath;

import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.storage.mirror.WriteLog;
import dev.holdfast.storage.mirror.WriteLogPlace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The relays and sessions of the mirror process. */
final class LocalDataPath implements DataPath {
    private final Optional<PeerTls> tls;
    private final Map<Run, Relay> relays = new ConcurrentHashMap<>();
    private final Map<Session, MirrorSession> sessions = new ConcurrentHashMap<>();
    /** Connections that wait for the node's word, by their numbers. */
    private final Map<Long, Arrival> arrivals = new HashMap<>();
    /** By volume. An order of a node's process that has ended may be read after those of the next one. */
    private final Map<String, Long> minimumEpochs = new HashMap<>();

    private long lastArrival;

    private record Arrival(Connection connection, @Nullable Session session) {}

    LocalDataPath(Optional<PeerTls> tls) {
        this.tls = tls;
    }

    @Override
    public Overview overview() {
        Map<Session, Duration> silence = new HashMap<>();
        sessions.forEach((key, session) -> silence.put(key, session.silence()));
        return new Overview(Set.copyOf(relays.keySet()), silence);
    }

    @Override
    public @Nullable RelayStatus status(Run run) {
        return relay(run).map(Relay::status).orElse(null);
    }

    private Optional<Relay> relay(Run run) {
        return Optional.ofNullable(relays.get(run));
    }

    private Optional<MirrorLink> link(Run run, long generation) {
        return relay(run).flatMap(relay -> relay.link(generation));
    }

    @Override
    public void listen(Run run, String socketFolder, Map<String, DiskRelay.Export> exports) throws IOException {
        synchronized (relays) {
            if (!relays.containsKey(run)) {
                relays.put(run, new Relay(new MachineSockets(Path.of(socketFolder)), exports));
            }
        }
    }

    @Override
    public void connect(Run run, LinkOrder order) throws IOException {
        relay(run).orElseThrow(() -> new IOException("its relay has ended")).connect(run, order, tls);
    }

    @Override
    public void includeFirmware(Run run, long generation, String live, List<String> files) {
        link(run, generation).ifPresent(link -> link.include(new FirmwareFiles(Path.of(live), files)));
    }

    @Override
    public void fail(Run run, long generation, String why) {
        link(run, generation).ifPresent(link -> link.fail(why));
    }

    @Override
    public void release(Run run, long generation) {
        relay(run).ifPresent(relay -> relay.release(generation));
    }

    @Override
    public boolean cut(Run run, long sequence) {
        return relay(run).map(relay -> relay.cut(sequence)).orElse(false);
    }

    @Override
    public Map<String, BitSet> settle(Run run, long generation) throws IOException {
        return link(run, generation)
                .orElseThrow(() -> new IOException("its mirror has ended"))
                .settle();
    }

    @Override
    public void close(Run run) throws IOException {
        Relay relay = relays.remove(run);
        if (relay != null) {
            relay.close();
        }
    }

    /** Returns the number by which the node may {@linkplain #beginSession begin a session} on it. */
    synchronized long arrive(Connection connection) {
        arrivals.put(++lastArrival, new Arrival(connection, null));
        return lastArrival;
    }

    @Override
    public void beginSession(Session key, long number, WriteLogPlace place) throws IOException {
        WriteLog log = place.open();
        synchronized (this) {
            Arrival arrival = arrivals.get(number);
            if (arrival == null || key.epoch() < minimumEpochs.getOrDefault(key.volume(), 0L)) {
                throw new IOException("its connection was cut");
            }
            arrivals.put(number, new Arrival(arrival.connection(), key));
            sessions.put(key, new MirrorSession(new Tunnel(arrival.connection()), log));
        }
    }

    /** Runs the session of that arrival to its end, if the node has begun one. */
    void serve(long number) {
        Session key;
        synchronized (this) {
            key = Objects.requireNonNull(arrivals.remove(number)).session();
        }
        if (key != null) {
            String reason = Objects.requireNonNull(sessions.get(key)).run();
            sessions.remove(key);
            MirrorMain.log("the mirror of " + key.volume() + " here has ended: " + reason);
        }
    }

    Optional<MirrorSession> session(Session key) {
        return Optional.ofNullable(sessions.get(key));
    }

    @Override
    public void endSession(Session key) {
        session(key).ifPresent(MirrorSession::cut);
    }

    @Override
    public boolean endSessionsBefore(String volume, long epoch, Duration within) {
        synchronized (this) {
            minimumEpochs.merge(volume, epoch, Math::max);
        }
        List<MirrorSession> older = sessions.entrySet().stream()
                .filter(each ->
                        each.getKey().volume().equals(volume) && each.getKey().epoch() < epoch)
                .map(Map.Entry::getValue)
                .toList();
        older.forEach(MirrorSession::cut);
        return older.stream().allMatch(session -> session.awaitEnd(within));
    }

    @Override
    public void leave() {
        sessions.values().forEach(MirrorSession::leave);
    }
}
