package dev.holdfast.setup.bringup;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import org.apache.kafka.common.Node;

/** Counts the brokers that run. Kafka still lists one that lost its power, until its session ends. */
final class ReadyBrokers {

    private static final int ANSWERS_WITHIN_MS = 1_000;

    private ReadyBrokers() {}

    static int among(Collection<Node> listed) {
        return (int) listed.stream().filter(ReadyBrokers::listens).count();
    }

    private static boolean listens(Node broker) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(broker.host(), broker.port()), ANSWERS_WITHIN_MS);
            return true;
        } catch (IOException silent) {
            return false;
        }
    }
}
