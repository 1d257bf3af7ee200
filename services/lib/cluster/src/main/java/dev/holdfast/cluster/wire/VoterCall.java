package dev.holdfast.cluster.wire;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.messaging.security.SocketDeadline;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLSocket;

/** One question to one voter's port for requests. */
record VoterCall(PeerTls tls, UnaryOperator<String> addresses) {

    private static final int CONNECT_MS = 2000;

    /** Reads an answer. */
    interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    /** The question has not left this machine. */
    static final class NotSent extends IOException {
        private static final long serialVersionUID = 1;

        NotSent(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** @param within for all of it */
    <T> T ask(String voter, Inquiry inquiry, Duration within, Reader<T> answer) throws IOException {
        try (Socket carrier = new Socket();
                SocketDeadline _ = new SocketDeadline(carrier, within)) {
            SSLSocket socket = connect(carrier, voter);
            inquiry.write(new DataOutputStream(new BufferedOutputStream(socket.getOutputStream())));
            return answer.read(new DataInputStream(socket.getInputStream()));
        }
    }

    private SSLSocket connect(Socket carrier, String voter) throws NotSent {
        try {
            carrier.connect(new InetSocketAddress(addresses.apply(voter), Ports.REQUESTS), CONNECT_MS);
            return tls.connect(carrier, ServiceName.BROKER.toString(), voter, Submission.ASK_WITHIN);
        } catch (IOException failed) {
            throw new NotSent(failed);
        }
    }

    static String reasonOf(IOException failed) {
        return Objects.requireNonNullElse(failed.getMessage(), "it closed the connection");
    }
}
