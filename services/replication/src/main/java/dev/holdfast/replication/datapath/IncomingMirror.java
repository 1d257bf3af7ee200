package dev.holdfast.replication.datapath;

import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.replication.transport.TcpConnection;
import dev.holdfast.replication.transport.TlsConnection;
import dev.holdfast.storage.mirror.WriteLogPlace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * The node's part in a connection on which another node sends a mirror. All connections arrive at the node's one port, and the node
 * admits them. It then gives the socket to the mirror process, and has no more to do with it.
 *
 * <p>An owner of 0.4 does not say what its TLS carries. The node finds out only after the handshake, and then has to relay the bytes.
 */
public final class IncomingMirror implements Connection {
    private static final Duration FIRST_BYTES_WITHIN = Duration.ofSeconds(1);
    private static final int BUFFER = 64 << 10;

    private final ControlChannel channel;
    private final DataPath process;
    private ControlChannel.Arrived arrived = new ControlChannel.Arrived(0, null);
    private String name = "";

    IncomingMirror(ControlChannel channel, DataPath process) {
        this.channel = channel;
        this.process = process;
    }

    /** Empty unless its first bytes say that it carries a mirror. */
    public static Optional<Connection> handOver(TcpConnection connection, MirrorProcess to) throws IOException {
        byte[] first = connection.peek(FIRST_BYTES_WITHIN);
        boolean namesProtocol = new String(first, StandardCharsets.ISO_8859_1).contains(ControlChannel.TLS_PROTOCOL);
        if (!Tunnel.asksForMirror(first) && !(namesProtocol && TlsConnection.begins(first))) {
            return Optional.empty();
        }
        IncomingMirror mirror = to.incoming();
        mirror.name = connection.name();
        try {
            mirror.channel.write(new ControlChannel.HandOver(first));
            connection.handOverThrough(mirror.channel.socket());
            mirror.arrived = mirror.channel.read(ControlChannel.Arrived.class);
            return Optional.of(mirror);
        } catch (IOException failed) {
            mirror.close();
            throw new IOException("the mirror process has refused the connection; see the node's log", failed);
        }
    }

    /** Begins the session of a tunnel that the node has admitted. Returns what the node does after its answer. */
    public static Runnable begin(Tunnel tunnel, DataPath.Session session, WriteLogPlace place, MirrorProcess to)
            throws IOException {
        if (tunnel.connection() instanceof IncomingMirror handed) {
            handed.process.beginSession(session, handed.arrived.number(), place);
            return () -> {};
        }
        IncomingMirror relayed = to.incoming();
        try {
            relayed.channel.write(new ControlChannel.Relayed());
            relayed.process.beginSession(
                    session, relayed.channel.read(ControlChannel.Arrived.class).number(), place);
            relayed.output().write(0);
            return () -> relayed.relay(tunnel);
        } catch (IOException failed) {
            relayed.close();
            throw failed;
        }
    }

    private void relay(Tunnel tunnel) {
        tunnel.waitWhile(() -> true);
        Thread.ofPlatform().daemon().name("relayed-answers").start(() -> copy(input(), tunnel.out(), tunnel));
        copy(tunnel.in(), output(), tunnel);
    }

    private void copy(InputStream from, OutputStream to, Tunnel tunnel) {
        byte[] bytes = new byte[BUFFER];
        try (tunnel;
                channel) {
            for (int read = from.read(bytes); read >= 0; read = from.read(bytes)) {
                to.write(bytes, 0, read);
                to.flush();
            }
        } catch (IOException ended) {
            // The mirror process logs the end of its session.
        }
    }

    @Override
    public InputStream input() {
        return channel.socket().input();
    }

    @Override
    public OutputStream output() {
        return channel.socket().output();
    }

    @Override
    public void endOutput() throws IOException {
        channel.socket().endOutput();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Optional<String> provenNode() {
        return Optional.ofNullable(arrived.provenNode());
    }

    @Override
    public void close() {
        channel.close();
    }
}
