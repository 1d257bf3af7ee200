package dev.holdfast.guard.promise;

import dev.holdfast.core.guard.GuardState;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.PeerPaths;
import dev.holdfast.core.promise.ServingRuns;
import dev.holdfast.guard.protocol.PeerList;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Carries the asks and answers between this guard and the others. Only the guard's thread calls it, with the time of its lease clock. */
@NullMarked
public final class PromiseExchange {

    /** Gets what arrives. */
    public interface Inbox {

        /** Is called on another thread, and must call {@link #received} on the guard's. */
        void post(Arrival arrival);
    }

    /** A verified datagram, and the way back. */
    public record Arrival(String node, Datagram datagram, Consumer<Datagram> reply) {

        public Ask ask() {
            return datagram.ask();
        }

        public boolean isAsk() {
            return datagram.kind() == Datagram.Kind.ASK;
        }

        public boolean isYes() {
            return datagram.kind() == Datagram.Kind.YES;
        }

        public void answer(boolean promises) {
            reply.accept(new Datagram(promises ? Datagram.Kind.YES : Datagram.Kind.NO, datagram.path(), ask()));
        }
    }

    /** A socket that could not be opened is tried again so often. */
    private static final Duration CONFIGURE_AGAIN = Duration.ofSeconds(10);

    private final String node;
    private final Inbox inbox;
    private final Consumer<String> log;
    private final PeerTable peers;
    private final HeardFile heardFile;

    /** Null until the peers are set. */
    private @Nullable PeerSockets sockets;

    private Duration configuredAt = Duration.ZERO;

    public PromiseExchange(String node, Path runFolder, Inbox inbox, Consumer<String> log) {
        this.node = node;
        this.inbox = inbox;
        this.log = log;
        this.peers = new PeerTable(node);
        this.heardFile = new HeardFile(runFolder, log);
    }

    /** The last ask of each node, as an earlier guard of this host has saved it. */
    public Map<String, Ask> heardEarlier() {
        return heardFile.read();
    }

    /** Does not block. */
    public void saveHeard(Map<String, HeardGuard> heard) {
        heardFile.save(heard);
    }

    public GuardState.Peers setPeers(PeerList list, Duration now) throws IOException {
        if (sockets == null) {
            sockets = new PeerSockets(
                    list.cluster(),
                    node,
                    list.port(),
                    (other, datagram, answer) -> inbox.post(new Arrival(other, datagram, answer)),
                    log);
            heardFile.start();
        }
        peers.set(list);
        configure(now);
        return new GuardState.Peers(Set.copyOf(peers.nodes()), peers.otherVoters());
    }

    public void knowPeer(String other, GuardContact contact, Duration now) {
        peers.know(other, contact);
        configure(now);
    }

    private void configure(Duration now) {
        configuredAt = now;
        if (sockets != null) {
            sockets.configure(peers.localAddresses(), peers.keys());
        }
    }

    /** By voter, the paths that work and those that are lost. */
    public Map<String, PeerPaths> paths(Duration now) {
        return peers.report(now);
    }

    /** What the next heartbeat says of this guard; null for nothing. */
    public @Nullable GuardContact contactToTell(Duration now) {
        String key = sockets == null ? null : sockets.publicKey();
        return key == null ? null : peers.contactToTell(key, now);
    }

    /**
     * Sends it to each voter on each path.
     *
     * @param serving null to ask for a promise; otherwise it only says which guests serve
     */
    public void send(Ask ask, @Nullable ServingRuns serving, Duration now) {
        Datagram.Kind kind = serving == null ? Datagram.Kind.ASK : Datagram.Kind.SERVING;
        PeerSockets open = sockets;
        if (open == null) {
            return;
        }
        if (now.minus(configuredAt).compareTo(CONFIGURE_AGAIN) > 0) {
            configure(now);
        }
        for (String voter : peers.otherVoters()) {
            List<NetworkPath> paths = peers.pathsTo(voter);
            for (int path = 0; path < paths.size(); path++) {
                open.send(voter, paths.get(path), new Datagram(kind, path, ask, serving));
            }
        }
    }

    public void received(Arrival arrival, Duration now) {
        peers.received(arrival.node(), arrival.datagram(), now);
    }
}
