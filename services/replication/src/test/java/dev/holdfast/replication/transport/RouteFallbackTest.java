package dev.holdfast.replication.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node with two addresses on loopback, which answers with the last byte of the one that was called. */
class RouteFallbackTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String USUAL = "127.0.0.1";
    private static final String PREFERRED = "127.0.0.2";

    private TcpListeners usual;
    private TcpListeners preferred;
    private Route route;

    @BeforeEach
    void listen() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 0, InetAddress.ofLiteral(USUAL))) {
            port = free.getLocalPort();
        }
        usual = new TcpListeners(port, connection -> answer(connection, 1));
        preferred = new TcpListeners(port, connection -> answer(connection, 2));
        usual.listenOn(List.of(USUAL));
        route = new RouteFallback()
                .between(
                        new TcpRoute(new InetSocketAddress(PREFERRED, port)),
                        new TcpRoute(new InetSocketAddress(USUAL, port)));
    }

    @AfterEach
    void close() {
        usual.close();
        preferred.close();
    }

    @Test
    void thePreferredAddressIsUsedWheneverTheNodeListensThere() throws IOException {
        assertThat(called()).isEqualTo(1);
        preferred.listenOn(List.of(PREFERRED));
        assertThat(called()).isEqualTo(2);
        preferred.listenOn(List.of());
        assertThat(called()).isEqualTo(1);
    }

    @Test
    void anAddressThatCannotBeUsedCostsNoOther() throws IOException {
        preferred.listenOn(List.of(USUAL, PREFERRED));

        assertThat(called()).isEqualTo(2);
    }

    @Test
    void aNodeThatIsAwayOnBothIsAFailure() {
        usual.close();
        usual.listenOn(List.of(USUAL));

        assertThatThrownBy(this::called).isInstanceOf(ConnectException.class);
    }

    private int called() throws IOException {
        try (Connection connection = route.open(PATIENCE)) {
            return connection.input().read();
        }
    }

    private static void answer(Connection connection, int value) throws IOException {
        try (connection) {
            connection.output().write(value);
        }
    }
}
