package dev.holdfast.cluster.wire;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.messaging.security.SocketDeadline;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Hands a record to the first voter that answers. */
public final class RequestClient {

    private static final int CONNECT_MS = 2000;

    private final ClusterConfig cluster;
    private final Credentials credentials;
    private final PeerTls tls;

    public RequestClient(ClusterConfig cluster, Credentials credentials) {
        this.cluster = cluster;
        this.credentials = credentials;
        this.tls = new PeerTls(credentials);
    }

    public Outcome submit(ProducerRecord<byte[], byte[]> record) {
        String key = new String(record.key(), StandardCharsets.UTF_8);
        byte[] value = Objects.requireNonNullElse(record.value(), new byte[0]);
        Submission asked = credentials instanceof Credentials.NameAndPassword person
                ? new Submission(person.user(), person.password(), record.topic(), key, value)
                : new Submission("", "", record.topic(), key, value);
        List<String> reasons = new ArrayList<>();
        for (String voter : cluster.voters()) {
            Outcome outcome = submit(voter, asked);
            if (!(outcome instanceof Outcome.Unknown(String reason))) {
                return outcome;
            }
            reasons.add(voter + ": " + reason);
        }
        return new Outcome.Unknown(String.join("; ", reasons));
    }

    private Outcome submit(String voter, Submission asked) {
        try (Socket carrier = new Socket();
                SocketDeadline _ = new SocketDeadline(carrier, Submission.ASK_WITHIN.plus(Submission.WRITE_WITHIN))) {
            carrier.connect(new InetSocketAddress(cluster.addressOf(voter), Ports.REQUESTS), CONNECT_MS);
            SSLSocket socket = tls.connect(carrier, ServiceName.BROKER.toString(), voter, Submission.ASK_WITHIN);
            asked.write(new DataOutputStream(new BufferedOutputStream(socket.getOutputStream())));
            return Outcome.read(new DataInputStream(socket.getInputStream()));
        } catch (IOException failed) {
            return new Outcome.Unknown(Objects.requireNonNullElse(failed.getMessage(), "it closed the connection"));
        }
    }
}
