package dev.holdfast.replication.datapath;

import dev.holdfast.host.socket.NativeSocket;
import dev.holdfast.storage.volume.Failure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One connection from a node to its mirror process. Only the node's user can open one, and both run the same release. So values travel
 * in Java's own serial form.
 */
public final class ControlChannel implements Closeable {
    /** A mirror process names this protocol when it begins TLS, so the other node can hand the connection over unopened. */
    public static final String TLS_PROTOCOL = "holdfast-mirror";

    private static final ObjectInputFilter CLASSES = ObjectInputFilter.Config.createFilter(
            "dev.holdfast.replication.datapath.*;dev.holdfast.storage.mirror.WriteLogPlace;java.lang.*;java.util.*;java.time.*;!*");

    /** A method of {@link DataPath}. More of these may follow the {@link Result}. */
    record Call(String method, @Nullable Object[] arguments) implements Serializable {}

    /** @param failure null if it has succeeded */
    record Result(@Nullable Object value, @Nullable String failure) implements Serializable {}

    /**
     * A TCP connection follows, of which the node has read these bytes. The process answers with {@link Arrived}, and passes on the
     * request of the other node. It passes back the node's answer, up to the end of this channel.
     */
    record HandOver(byte[] first) implements Serializable {}

    /** This channel is to carry a session. The process answers with {@link Arrived}, and begins when it has read one byte. */
    record Relayed() implements Serializable {}

    /** @param provenNode null if the other side has shown no certificate of a node's replication */
    record Arrived(long number, @Nullable String provenNode) implements Serializable {}

    /** This channel is to carry the session's {@link TwinFeed}. A {@link Result} comes first. */
    record Feed(DataPath.Session session) implements Serializable {}

    private final NativeSocket socket;

    ControlChannel(NativeSocket socket) {
        this.socket = socket;
    }

    NativeSocket socket() {
        return socket;
    }

    void write(Serializable message) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(message);
        }
        byte[] frame = ByteBuffer.allocate(Integer.BYTES + bytes.size())
                .putInt(bytes.size())
                .put(bytes.toByteArray())
                .array();
        socket.output().write(frame);
    }

    <T> T read(Class<T> type) throws IOException {
        DataInputStream frame = new DataInputStream(socket.input());
        try (ObjectInputStream in =
                new ObjectInputStream(new ByteArrayInputStream(frame.readNBytes(frame.readInt())))) {
            in.setObjectInputFilter(CLASSES);
            return type.cast(in.readObject());
        } catch (ClassNotFoundException | ClassCastException foreign) {
            throw new IOException("the other process runs other code", foreign);
        }
    }

    /** Why a connection has failed, for people. */
    public static String reason(Throwable failed) {
        return switch (failed) {
            case ExecutionException _, CompletionException _
            when failed.getCause() != null -> reason(failed.getCause());
            case EOFException _, SocketException _, ClosedChannelException _ -> "the connection ended";
            case Exception other -> Failure.describe(other);
            default -> failed.toString();
        };
    }

    @Override
    public void close() {
        socket.close();
    }
}
