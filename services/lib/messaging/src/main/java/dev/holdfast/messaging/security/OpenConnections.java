package dev.holdfast.messaging.security;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the TLS connections of this process whose other side is refused by now: TLS itself asks only when one begins. */
final class OpenConnections {

    private static final Logger LOG = LoggerFactory.getLogger(OpenConnections.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    /** When an authority is retired, all of a node's own connections are among them: so many handshakes at once would delay its beats. */
    private static final int RETIRED_PER_LOOK = 3;
    private static final Set<Watched> OPEN = ConcurrentHashMap.newKeySet();

    static {
        Thread.ofPlatform().daemon().name("open-connections").start(OpenConnections::run);
    }

    private OpenConnections() {}

    /** A connection, as far as it matters here. */
    interface Watched {

        Reloaded<TlsContext> tls();

        /** Empty during the handshake, and if the other side shows none. */
        List<X509Certificate> peer();

        boolean isOver();

        void end();
    }

    static void watch(Watched connection) {
        OPEN.add(connection);
    }

    static List<X509Certificate> peerOf(SSLSession session) {
        try {
            return Arrays.stream(session.getPeerCertificates()).map(X509Certificate.class::cast).toList();
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        }
    }

    private static void run() {
        Map<Watched, TlsContext> passed = new HashMap<>();
        while (true) {
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
            try {
                OPEN.removeIf(Watched::isOver);
                passed.keySet().retainAll(OPEN);
                look(passed);
            } catch (RuntimeException failed) {
                LOG.warn("open connections were not all checked: {}", failed.toString());
            }
        }
    }

    /** @param passed under which files each connection was found good last */
    private static void look(Map<Watched, TlsContext> passed) {
        Map<Reloaded<TlsContext>, TlsContext> newest = new HashMap<>();
        int retired = 0;
        for (Watched connection : OPEN) {
            TlsContext now = newest.computeIfAbsent(connection.tls(), Reloaded::newest);
            List<X509Certificate> peer = passed.get(connection) == now ? List.of() : connection.peer();
            if (peer.isEmpty()) {
                continue;
            }
            Optional<String> refusal = Refusals.of(peer, now.list());
            if (refusal.isPresent()) {
                end(connection, refusal.get());
            } else if (now.hasAuthorityOf(peer)) {
                passed.put(connection, now);
            } else if (retired++ < RETIRED_PER_LOOK) {
                end(connection, "the authority of " + Refusals.nameOf(peer.getFirst()) + " is retired");
            }
        }
    }

    private static void end(Watched connection, String reason) {
        LOG.info("a connection was ended: {}", reason);
        OPEN.remove(connection);
        connection.end();
    }
}
