package dev.holdfast.setup.bringup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

class ReadyBrokersTest {

    @Test
    void aBrokerThatIsListedAndOffIsNotReady() throws IOException {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (ServerSocket on = new ServerSocket(0, 1, here); Socket off = new Socket()) {
            off.bind(new InetSocketAddress(here, 0));
            String host = here.getHostAddress();

            assertThat(ReadyBrokers.among(List.of(new Node(1, host, on.getLocalPort()), new Node(2, host, off.getLocalPort())))).isOne();
        }
    }
}
