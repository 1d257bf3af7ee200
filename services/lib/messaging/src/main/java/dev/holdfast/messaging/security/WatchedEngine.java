package dev.holdfast.messaging.security;

import java.lang.ref.WeakReference;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** A connection of Kafka. The reference is weak because Kafka drops some engines without closing them. */
record WatchedEngine(Reloaded<TlsContext> tls, WeakReference<SSLEngine> engine) implements OpenConnections.Watched {

    @Override
    public List<X509Certificate> peer() {
        return present().map(open -> OpenConnections.peerOf(open.getSession())).orElse(List.of());
    }

    @Override
    public boolean isOver() {
        return present().map(SSLEngine::isOutboundDone).orElse(true);
    }

    /** Kafka's {@code SslTransportLayer} finds it closed at its next read or write, and closes the socket. */
    @Override
    public void end() {
        present().ifPresent(open -> {
            open.closeOutbound();
            try {
                open.closeInbound();
            } catch (SSLException withoutFarewell) {
                // It is closed all the same.
            }
        });
    }

    private Optional<SSLEngine> present() {
        return Optional.ofNullable(engine.get());
    }
}
