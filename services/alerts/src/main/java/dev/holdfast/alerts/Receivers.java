package dev.holdfast.alerts;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node's alerts.yaml says.
 *
 * @param console the link that ends each message
 * @param deadManSwitch called regularly while the cluster decides
 * @param noQuorumAfter how long a voter is without a quorum before it reports that by itself
 */
public record Receivers(
        Optional<Mail> email,
        Optional<Endpoint> webhook,
        Optional<String> console,
        Optional<Endpoint> deadManSwitch,
        Duration noQuorumAfter) {

    static final Duration NO_QUORUM_AFTER = Duration.ofMinutes(2);

    /** How the connection to a mail server is protected. */
    enum Security {
        STARTTLS(587),
        TLS(465),
        NONE(25);

        final int usualPort;

        Security(int usualPort) {
            this.usualPort = usualPort;
        }
    }

    /** A mail server and the addresses to write to. */
    public record Mail(
            String host,
            int port,
            Security security,
            Optional<Path> caFile,
            Optional<Login> login,
            String from,
            List<String> to) {}

    /** An account on a mail server. */
    record Login(String user, Secret password) {}

    /** An HTTP server. All of its URL is secret. */
    public record Endpoint(Secret url, Optional<Path> caFile) {}

    boolean has(Channel channel) {
        return switch (channel) {
            case EMAIL -> email.isPresent();
            case WEBHOOK -> webhook.isPresent();
            case DEAD_MAN_SWITCH -> deadManSwitch.isPresent();
        };
    }

    Stream<Endpoint> endpoints() {
        return Stream.concat(webhook.stream(), deadManSwitch.stream());
    }
}
