package dev.holdfast.setup.join;

import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Tries the guards' UDP port before a node runs: one machine answers on it, and the others ask. */
final class GuardPortCheck implements AutoCloseable {
    private static final byte ASK = '?';
    private static final byte ANSWER = '!';
    private static final int TRIES = 4;
    private static final int ANSWER_WITHIN_MS = 500;

    private final int port;
    private final List<DatagramSocket> listening = new ArrayList<>();

    GuardPortCheck(int port) {
        this.port = port;
    }

    /** @throws Failure if the port is taken */
    void listen(String address) {
        try {
            DatagramSocket socket = new DatagramSocket(port, LocalNetwork.resolve(address));
            listening.add(socket);
            Thread.ofPlatform().daemon().name("guard-port").start(() -> answerAll(socket));
        } catch (IOException taken) {
            throw Failure.failed(
                    "UDP port %1$d is taken. Stop the program that this shows: ss -lunp 'sport = :%1$d'"
                            .formatted(port),
                    taken);
        }
    }

    private static void answerAll(DatagramSocket socket) {
        while (!socket.isClosed()) {
            DatagramPacket packet = new DatagramPacket(new byte[1], 1);
            try {
                socket.receive(packet);
                if (packet.getData()[0] == ASK) {
                    packet.setData(new byte[] {ANSWER});
                    socket.send(packet);
                }
            } catch (IOException closedOrNoRoute) {
                // The guard takes the port over, or the asking machine reports the silence.
            }
        }
    }

    boolean answers(String address) {
        InetAddress other = LocalNetwork.resolve(address);
        return IntStream.range(0, TRIES).anyMatch(_ -> answersOnce(other));
    }

    private boolean answersOnce(InetAddress other) {
        try (DatagramSocket socket = new DatagramSocket()) {
            DatagramPacket packet = new DatagramPacket(new byte[] {ASK}, 1, other, port);
            socket.setSoTimeout(ANSWER_WITHIN_MS);
            socket.send(packet);
            socket.receive(packet);
            return packet.getData()[0] == ANSWER;
        } catch (IOException silent) {
            return false;
        }
    }

    @Override
    public void close() {
        listening.forEach(DatagramSocket::close);
        listening.clear();
    }
}
