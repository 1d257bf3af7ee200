package dev.holdfast.node.disk;

import dev.holdfast.cluster.takeover.NoticeAnswer;
import dev.holdfast.cluster.takeover.TakeoverNotice;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.wire.GuardAnswer;
import dev.holdfast.heartbeat.BeatsFile;
import dev.holdfast.node.endpoint.GuardQuestions;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers on a port of a node until that is needed by its broker or its services: the other nodes ask which beats this one knows,
 * and people why it waits and whether its guests run.
 *
 * <p>On the controller's port those of the other nodes speak Kafka's protocol: who does not ask by HTTP is let go after a second,
 * which the JDK's own server cannot do.
 */
final class EarlyAnswers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EarlyAnswers.class);
    private static final Duration ASKED_WITHIN = Duration.ofSeconds(1);
    private static final Duration BETWEEN_FAILURES = Duration.ofMillis(100);
    private static final int LONGEST_REQUEST = 8192;

    private final String node;
    private final BeatsFile beats;
    private final Supplier<Optional<GuardAnswer>> guard;
    private final ServerSocket listening;
    private volatile Notices notices = _ -> Optional.empty();
    private volatile String reason = "its broker is waiting for the brokers of other nodes";

    private EarlyAnswers(String node, BeatsFile beats, Supplier<Optional<GuardAnswer>> guard, ServerSocket listening) {
        this.node = node;
        this.beats = beats;
        this.guard = guard;
        this.listening = listening;
    }

    /** @throws IOException if the port is in use */
    static EarlyAnswers open(NodeConfig config, NodeFolder folder, int port) throws IOException {
        EarlyAnswers answers = open(config.node(), new BeatsFile(folder.machine()), new GuardQuestions(config, folder)::answer,
                new InetSocketAddress(config.address(), port));
        answers.serveNotices(clusterId -> TakeoverNotice.stored(folder, clusterId).map(notice -> new NoticeAnswer(notice, false)));
        return answers;
    }

    /** Finds the notice of a takeover by the id of the old cluster. */
    interface Notices {
        Optional<NoticeAnswer> about(String clusterId) throws IOException;
    }

    void serveNotices(Notices known) {
        notices = known;
    }

    static EarlyAnswers open(String node, BeatsFile beats, Supplier<Optional<GuardAnswer>> guard, InetSocketAddress address)
            throws IOException {
        ServerSocket listening = new ServerSocket();
        listening.setReuseAddress(true);
        try {
            listening.bind(address);
        } catch (BindException refused) {
            throw new IOException("it cannot listen on " + address.getHostString() + ", port " + address.getPort() + ": "
                    + refused.getMessage() + ". Does this host have that address, and is the port free?", refused);
        }
        EarlyAnswers answers = new EarlyAnswers(node, beats, guard, listening);
        Thread.ofPlatform().daemon().name("early-answers").start(answers::run);
        return answers;
    }

    int port() {
        return listening.getLocalPort();
    }

    /** Why the node does not begin yet. */
    void say(String why) {
        reason = why;
    }

    private void run() {
        while (!listening.isClosed()) {
            try (Socket asking = listening.accept()) {
                asking.setSoTimeout((int) ASKED_WITHIN.toMillis());
                answer(asking);
            } catch (IOException | RuntimeException unanswered) {
                if (!listening.isClosed()) {
                    LOG.debug("a question was not answered: {}", unanswered.toString());
                    LockSupport.parkNanos(BETWEEN_FAILURES.toNanos());
                }
            }
        }
    }

    private void answer(Socket asking) throws IOException {
        String path = path(request(asking.getInputStream()));
        Optional<GuardAnswer> guests = path.equals(GuardAnswer.PATH) ? guard.get() : Optional.empty();
        Optional<NoticeAnswer> notice =
                path.startsWith(NoticeAnswer.PATH) ? notices.about(path.substring(NoticeAnswer.PATH.length())) : Optional.empty();
        switch (path) {
            case String _ when notice.isPresent() -> write(asking, "200 OK", notice.get().text());
            case String _ when guests.isPresent() -> write(asking, "200 OK", guests.get().text());
            case PeerBeats.PATH -> write(asking, "200 OK", beats.read().text());
            case "/live" -> write(asking, "200 OK", node + " is live\n");
            default -> write(asking, "503 Service Unavailable", node + " cannot start yet: " + reason + "\n");
        }
    }

    /** All of it: whoever closes before resets the connection, and with it the answer. */
    private static String request(InputStream in) throws IOException {
        byte[] request = new byte[LONGEST_REQUEST];
        int length = 0;
        long deadline = System.nanoTime() + ASKED_WITHIN.toNanos();
        String text = "";
        while (!text.endsWith("\r\n\r\n") && length < request.length && System.nanoTime() < deadline) {
            int read = in.read(request, length, request.length - length);
            if (read < 0) {
                break;
            }
            length += read;
            text = new String(request, 0, length, StandardCharsets.US_ASCII);
        }
        return text;
    }

    private static String path(String request) {
        String[] words = request.split(" ", 3);
        return words.length == 3 && words[0].equals("GET") ? words[1] : "";
    }

    private static void write(Socket asking, String status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        String head = "HTTP/1.1 " + status + "\r\nContent-Type: text/plain\r\nContent-Length: " + body.length
                + "\r\nConnection: close\r\n\r\n";
        asking.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        asking.getOutputStream().write(body);
        asking.getOutputStream().flush();
    }

    @Override
    public void close() {
        try {
            listening.close();
        } catch (IOException failed) {
            LOG.warn("port {} is not free: {}", port(), failed.getMessage());
        }
    }
}
