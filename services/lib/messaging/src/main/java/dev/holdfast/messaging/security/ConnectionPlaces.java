package dev.holdfast.messaging.security;

import java.io.Closeable;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the connections of callers that have not proven who they are. A newcomer always gets a place: when all are taken, the address
 * that holds the most loses its oldest connection. A fixed limit for each address would not do, because a guest has its node's address
 * and could use it up.
 */
@NullMarked
public final class ConnectionPlaces {
    /** Addresses that are remembered as proven. */
    private static final int MOST_PROVEN = 64;

    private final int most;
    private final Map<String, Deque<Place>> taken = new LinkedHashMap<>();
    private final SequencedSet<String> proven = new LinkedHashSet<>();
    private int count;

    public ConnectionPlaces(int most) {
        this.most = most;
    }

    /** Closing it frees the place, and leaves the connection open. */
    public final class Place implements AutoCloseable {
        private final String address;
        private final Closeable connection;

        private Place(String address, Closeable connection) {
            this.address = address;
            this.connection = connection;
        }

        /** Frees the place. Later connections from that address keep theirs before those of strangers. */
        public void proven() {
            remember(address);
            close();
        }

        @Override
        public void close() {
            free(this);
        }
    }

    /** @param connection is closed if it loses its place */
    public Place take(String address, Closeable connection) {
        Place place = new Place(address, connection);
        add(place).ifPresent(loser -> SocketDeadline.cut(loser.connection));
        return place;
    }

    public Place take(Socket socket) {
        return take(socket.getInetAddress().getHostAddress(), socket);
    }

    private synchronized Optional<Place> add(Place place) {
        Optional<Place> loser = count < most
                ? Optional.empty()
                : taken.values().stream()
                        .max(Comparator.comparingInt(this::excess))
                        .map(Deque::getFirst);
        loser.ifPresent(this::free);
        taken.computeIfAbsent(place.address, _ -> new ArrayDeque<>()).add(place);
        count++;
        return loser;
    }

    /** An eighth of the places does not count against a proven address. */
    private int excess(Deque<Place> ofOneAddress) {
        return ofOneAddress.size() - (proven.contains(ofOneAddress.getFirst().address) ? most / 8 : 0);
    }

    private synchronized void remember(String address) {
        proven.addLast(address);
        if (proven.size() > MOST_PROVEN) {
            proven.removeFirst();
        }
    }

    private synchronized void free(Place place) {
        Deque<Place> places = taken.get(place.address);
        if (places != null && places.remove(place)) {
            count--;
            if (places.isEmpty()) {
                taken.remove(place.address);
            }
        }
    }
}
