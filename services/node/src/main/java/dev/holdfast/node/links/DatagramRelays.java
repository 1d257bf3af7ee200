package dev.holdfast.node.links;

import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Relays the guards' datagrams. Each leaves by the socket of the opposite direction, so the receiver sees the address at which it
 * reaches the sender, and its answer passes the relays too. Used by the relays' thread only.
 */
final class DatagramRelays {
    /** Far more than a guard sends. What is longer arrives truncated. */
    private static final int MOST_BYTES = 512;
    /** Of all directions together. Further ones are dropped, as by a switch whose queue is full. */
    private static final int MOST_DELAYED = 4096;

    private final RelayLoop loop;
    private final Faults faults;
    private final Map<Direction, DatagramChannel> sockets = new HashMap<>();
    private int delayed;

    DatagramRelays(RelayLoop loop, Faults faults) {
        this.loop = loop;
        this.faults = faults;
    }

    /** A port that is in use costs only the promises, so the links start without it. */
    void listen(Net net, Direction direction) throws IOException {
        InetSocketAddress listen = new InetSocketAddress(net.relay(direction.from(), direction.to()), Ports.GUARD);
        InetSocketAddress real = new InetSocketAddress(net.real(direction.to()), Ports.GUARD);
        DatagramChannel socket = DatagramChannel.open(StandardProtocolFamily.INET);
        try {
            socket.bind(listen);
        } catch (IOException inUse) {
            socket.close();
            System.err.println("guards get no promises: cannot listen on UDP " + listen + ": " + inUse.getMessage());
            return;
        }
        loop.register(socket, () -> receive(direction, real)).interestOps(SelectionKey.OP_READ);
        sockets.put(direction, socket);
    }

    private void receive(Direction direction, InetSocketAddress real) {
        ByteBuffer datagram = ByteBuffer.allocate(MOST_BYTES);
        try {
            if (sockets.get(direction).receive(datagram) == null || faults.isCut(direction, Ports.GUARD)) {
                return;
            }
        } catch (IOException failed) {
            System.err.println("cannot receive a datagram for " + real + ": " + failed.getMessage());
            return;
        }
        datagram.flip();
        Duration delay = faults.delay(direction);
        if (delay.isZero()) {
            pass(direction, datagram, real);
        } else if (delayed < MOST_DELAYED) {
            delayed++;
            loop.after(delay, () -> {
                delayed--;
                pass(direction, datagram, real);
            });
        }
    }

    private void pass(Direction direction, ByteBuffer datagram, InetSocketAddress real) {
        DatagramChannel socket = sockets.get(direction.opposite());
        try {
            if (socket != null && !faults.isCut(direction, Ports.GUARD)) {
                socket.send(datagram, real);
            }
        } catch (IOException failed) {
            System.err.println("cannot send a datagram to " + real + ": " + failed.getMessage());
        }
    }
}
