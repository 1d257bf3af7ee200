package dev.holdfast.replication.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches one node by a preferred route, and by the usual one while that is down or the node does not listen there. Each connection
 * tries the preferred route first, so it is used again as soon as it works.
 */
public final class RouteFallback {
    private static final Logger LOG = LoggerFactory.getLogger(RouteFallback.class);
    private static final Duration TO_CONNECT = Duration.ofSeconds(1);
    /** sshd counts a connection without a login against its sender for a second, so these never add up. */
    private static final Duration SSHD_ANSWER_HOLDS = Duration.ofSeconds(10);

    private final AtomicBoolean fellBack = new AtomicBoolean();
    private volatile long probeDueNanos = System.nanoTime();

    public Route between(Route preferred, Route usual) {
        return new Route() {
            @Override
            public Connection open(Duration within) throws IOException {
                return openEither(preferred, usual, within);
            }

            @Override
            public String name() {
                return usual.name();
            }
        };
    }

    private Connection openEither(Route preferred, Route usual, Duration within) throws IOException {
        try {
            Connection connection = preferred instanceof SshRoute ssh ? logIn(ssh, within) : preferred.open(TO_CONNECT);
            if (fellBack.getAndSet(false)) {
                LOG.info("Replication uses {} again", preferred.name());
            }
            return connection;
        } catch (IOException down) {
            Connection connection = usual.open(within);
            if (!fellBack.getAndSet(true)) {
                LOG.warn(
                        "Replication cannot reach {} ({}), and uses {} meanwhile",
                        preferred.name(),
                        down.getMessage(),
                        usual.name());
            }
            return connection;
        }
    }

    /** ssh tells only later that it cannot connect, and then the transfer has failed. */
    private Connection logIn(SshRoute ssh, Duration within) throws IOException {
        if (System.nanoTime() - probeDueNanos >= 0) {
            new TcpRoute(new InetSocketAddress(ssh.machine(), ssh.settings().port()))
                    .open(TO_CONNECT)
                    .close();
            probeDueNanos = System.nanoTime() + SSHD_ANSWER_HOLDS.toNanos();
        }
        return ssh.open(within);
    }
}
