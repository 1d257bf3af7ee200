package dev.holdfast.messaging.security;

import java.lang.ref.WeakReference;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.auth.SslEngineFactory;

/**
 * TLS of clients and brokers from PEM files that may be replaced at any time: each new connection uses what the files hold
 * then, and those that stand go on unless the access list refuses them.
 */
public final class ReloadingTls implements SslEngineFactory {

    /**
     * What every client and broker sets to use it.
     *
     * <p>Kafka counts the handshake and the login into a connection's setup, which ends only when the channel is ready ({@code
     * NetworkClient.handleInitiateApiVersionRequests}). After a stall all clients connect at once. If they give up while the broker
     * still works through their handshakes, they come back with new ones, and it never catches up. So each try is given twice as long.
     */
    public static final Map<String, Object> SETTINGS = Map.of(
            SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, ReloadingTls.class.getName(),
            SslConfigs.SSL_PROTOCOL_CONFIG, "TLSv1.3",
            SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG, "TLSv1.3",
            SslConfigs.SSL_KEYSTORE_TYPE_CONFIG, "PEM",
            SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, "PEM",
            CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, "1250",
            CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, "5000");

    private volatile Map<String, ?> settings;
    private volatile Reloaded<TlsContext> tls;

    /** For Kafka. */
    public ReloadingTls() {}

    @Override
    public synchronized void configure(Map<String, ?> configs) {
        settings = new HashMap<>(configs);
        tls = TlsContext.reloaded(settings, false);
    }

    private TlsContext newest() {
        return tls.newest();
    }

    private SSLEngine watched(SSLEngine engine) {
        OpenConnections.watch(new WatchedEngine(tls, new WeakReference<>(engine)));
        return engine;
    }

    @Override
    public SSLEngine createClientSslEngine(String peerHost, int peerPort, String endpointIdentification) {
        return watched(newest().client(peerHost, peerPort, endpointIdentification));
    }

    @Override
    public SSLEngine createServerSslEngine(String peerHost, int peerPort) {
        return watched(newest().server(peerHost, peerPort, settings));
    }

    @Override
    public boolean shouldBeRebuilt(Map<String, Object> nextConfigs) {
        return false;
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return Set.of();
    }

    @Override
    public KeyStore keystore() {
        return newest().own();
    }

    @Override
    public KeyStore truststore() {
        return newest().authorities();
    }

    @Override
    public void close() {
        // Nothing is held open.
    }
}
