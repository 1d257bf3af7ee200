package dev.holdfast.replication.datapath;

import dev.holdfast.cluster.ssh.SshSettings;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.replication.transport.RouteFallback;
import dev.holdfast.replication.transport.SshRoute;
import dev.holdfast.replication.transport.TcpRoute;
import dev.holdfast.replication.transport.TlsRoute;
import java.io.Serializable;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The way to another node's replication. The mirror process reads no configuration, and resolves no name.
 *
 * @param preferred its address in replication's own network; null if it has none
 * @param ssh null for plain TCP
 */
public record MirrorRoute(
        String address,
        @Nullable String preferred,
        int port,
        @Nullable Ssh ssh,
        boolean isEncrypted,
        Duration connectLimit)
        implements Serializable {
    /** The other node may have to start its mirror process first, on a busy host. */
    static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

    /** As {@link SshRoute} and its settings. */
    public record Ssh(String user, int port, String keyFile, String knownHosts, String alias, String listens)
            implements Serializable {
        public static Ssh of(SshSettings settings, String alias, String listens) {
            return new Ssh(
                    settings.user(),
                    settings.port(),
                    settings.keyFile().toString(),
                    settings.knownHosts().toString(),
                    alias,
                    listens);
        }
    }

    Route to(String node, Optional<PeerTls> tls) {
        Route carrier = preferred == null
                ? carrierTo(address)
                : new RouteFallback().between(carrierTo(preferred), carrierTo(address));
        return isEncrypted ? new TlsRoute(carrier, tls.orElseThrow(), node, ANSWER_LIMIT) : carrier;
    }

    private Route carrierTo(String host) {
        if (ssh == null) {
            return new TcpRoute(new InetSocketAddress(host, port));
        }
        SshSettings settings =
                new SshSettings(ssh.user(), ssh.port(), Path.of(ssh.keyFile()), Path.of(ssh.knownHosts()));
        return new SshRoute(settings, ssh.alias(), host, InetSocketAddress.createUnresolved(ssh.listens(), port));
    }
}
