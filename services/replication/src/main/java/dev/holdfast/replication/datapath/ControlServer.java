package dev.holdfast.replication.datapath;

import dev.holdfast.host.socket.NativeSocket;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.messaging.security.SocketDeadline;
import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.replication.transport.NativeConnection;
import dev.holdfast.replication.transport.TlsConnection;
import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the {@link ControlChannel}s of the mirror process, each in a thread of its own. */
final class ControlServer {
    private static final Duration REQUEST_WITHIN = Duration.ofSeconds(10);
    private static final Map<String, Method> METHODS =
            Stream.of(DataPath.class.getMethods()).collect(Collectors.toMap(Method::getName, method -> method));

    private final Optional<PeerTls> tls;
    private final LocalDataPath path;

    ControlServer(Optional<PeerTls> tls) {
        this.tls = tls;
        this.path = new LocalDataPath(tls);
    }

    void serve(NativeSocket socket) {
        try (ControlChannel node = new ControlChannel(socket)) {
            Object message = node.read(Object.class);
            while (message instanceof ControlChannel.Call call) {
                node.write(invoke(call));
                message = node.read(Object.class);
            }
            switch (message) {
                case ControlChannel.HandOver(byte[] first) -> takeOver(node, first);
                case ControlChannel.Relayed _ -> serveRelayed(node);
                case ControlChannel.Feed(DataPath.Session session) -> feed(node, session);
                default -> throw new IOException("the node has sent " + message);
            }
        } catch (EOFException closed) {
            // The node needs this channel no more, or has ended.
        } catch (IOException failed) {
            MirrorMain.log("a connection has ended: " + ControlChannel.reason(failed));
        }
    }

    private ControlChannel.Result invoke(ControlChannel.Call call) throws IOException {
        try {
            return new ControlChannel.Result(
                    Objects.requireNonNull(METHODS.get(call.method())).invoke(path, call.arguments()), null);
        } catch (InvocationTargetException failed) {
            return new ControlChannel.Result(null, ControlChannel.reason(failed.getTargetException()));
        } catch (IllegalAccessException | RuntimeException foreign) {
            throw new IOException("the node runs other code", foreign);
        }
    }

    private void takeOver(ControlChannel node, byte[] first) throws IOException {
        try (Connection carrier = NativeConnection.of(node.socket().takeOver(), first, "the owner")) {
            Connection owner = tls.isPresent() ? TlsConnection.accept(carrier, tls.get(), REQUEST_WITHIN) : carrier;
            long number = path.arrive(owner);
            try (node) {
                node.write(new ControlChannel.Arrived(number, owner.provenNode().orElse(null)));
                try (SocketDeadline _ = new SocketDeadline(carrier, REQUEST_WITHIN)) {
                    Tunnel.copyRequest(owner.input(), node.socket().output());
                }
                node.socket().input().transferTo(owner.output());
            } finally {
                path.serve(number);
            }
        }
    }

    private void serveRelayed(ControlChannel node) throws IOException {
        long number = path.arrive(NativeConnection.of(node.socket(), new byte[0], "the node"));
        try {
            node.write(new ControlChannel.Arrived(number, null));
            node.socket().input().skipNBytes(1);
        } finally {
            path.serve(number);
        }
    }

    private void feed(ControlChannel node, DataPath.Session key) throws IOException {
        Optional<MirrorSession> session = path.session(key);
        TwinFeed feed = new TwinFeed(node);
        if (session.isPresent() && session.get().feed(feed)) {
            feed.awaitEnd();
        } else {
            node.write(new ControlChannel.Result(null, "the connection for its disks has ended"));
        }
    }
}
