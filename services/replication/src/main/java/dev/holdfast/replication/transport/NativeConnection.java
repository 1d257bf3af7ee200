package dev.holdfast.replication.transport;

import dev.holdfast.host.socket.NativeSocket;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A connection on a socket that Java does not know. */
@NullMarked
public record NativeConnection(NativeSocket socket, InputStream input, String name, Optional<String> provenNode)
        implements Connection {
    /** @param first what another process has read of it already */
    public static Connection of(NativeSocket socket, byte[] first, String name) {
        return new NativeConnection(
                socket,
                new SequenceInputStream(new ByteArrayInputStream(first), socket.input()),
                name,
                Optional.empty());
    }

    @Override
    public OutputStream output() {
        return socket.output();
    }

    @Override
    public void endOutput() throws IOException {
        socket.endOutput();
    }

    @Override
    public void close() {
        socket.close();
    }
}
