package dev.holdfast.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.alert.AlertMessage.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Queues, limits and repeats. */
@Timeout(60)
class OutboxTest {

    private static final String BOTH =
            "email: {host: localhost, from: a@b, to: a@b}\nwebhook: {url: 'http://localhost/'}";

    @TempDir
    private Path folder;

    private ReceiversFile file;

    @BeforeEach
    void begin() {
        file = new ReceiversFile(new NodeFolder(folder));
    }

    @Test
    void aRepeatedMessageGoesOnlyToTheReceiverThatFailed() throws IOException {
        Files.writeString(file.path(), BOTH);
        List<Channel> tried = new CopyOnWriteArrayList<>();
        Sender mailIsDown = (channel, _, _) -> {
            tried.add(channel);
            return channel == Channel.EMAIL ? Outcome.failed(channel, "down") : Outcome.sent(channel);
        };
        try (Outbox outbox = new Outbox(file, mailIsDown, Outbox.LIMIT)) {
            outbox.send(alert("1")).join();

            assertThat(outbox.send(alert("1")).join())
                    .isEqualTo(new Outcome(Outcome.Reach.SOME, "e-mail failed: down; webhook sent"));
        }
        assertThat(tried).containsExactlyInAnyOrder(Channel.EMAIL, Channel.EMAIL, Channel.WEBHOOK);
    }

    @Test
    void aReceiverThatHangsFillsOnlyItsOwnQueue() throws IOException {
        Files.writeString(file.path(), BOTH);
        Semaphore posted = new Semaphore(0);
        Sender mailHangs = (channel, _, _) -> {
            if (channel == Channel.EMAIL) {
                new CountDownLatch(1).await();
            }
            posted.release();
            return Outcome.sent(channel);
        };
        try (Outbox outbox = new Outbox(file, mailHangs, Duration.ofHours(1))) {
            IntStream.rangeClosed(0, Outbox.MOST_WAITING).forEach(number -> {
                outbox.send(alert("m" + number));
                posted.acquireUninterruptibly();
            });

            assertThat(outbox.send(alert("one-more")).join().detail())
                    .isEqualTo("e-mail failed: 32 messages are waiting already; webhook sent");
        }
    }

    @Test
    void theFileIsReadAnewForEachMessage() throws IOException {
        try (Outbox outbox = new Outbox(file, (channel, _, _) -> Outcome.sent(channel), Outbox.LIMIT)) {
            assertThat(outbox.send(alert("1")).join())
                    .isEqualTo(new Outcome(Outcome.Reach.NONE, file.path() + " does not exist"));

            Files.writeString(file.path(), "webhook: {url: 'http://localhost/'}");

            assertThat(outbox.send(alert("1")).join()).isEqualTo(Outcome.sent(Channel.WEBHOOK));
        }
    }

    @Test
    void aServerThatNeverAnswersCostsTheLimitAndLeavesNoProcess() throws IOException {
        try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Outbox outbox = new Outbox(file, new SenderProcess(file.node()), Duration.ofMillis(700))) {
            Files.writeString(file.path(), "webhook: {url: 'http://127.0.0.1:" + mute.getLocalPort() + "/'}");

            Outcome outcome = outbox.send(alert("1")).join();

            assertThat(outcome.reach()).isEqualTo(Outcome.Reach.NONE);
            assertThat(outcome.detail()).startsWith("webhook failed: no answer");
            ProcessHandle.current()
                    .children()
                    .filter(child -> child.info().commandLine().orElse("").contains(folder.toString()))
                    .map(ProcessHandle::onExit)
                    .forEach(CompletableFuture::join);
        }
    }

    private static Alert alert(String id) {
        return new Alert(id, "clinic", "a", Kind.TROUBLE, "db waits", List.of("guest/db"), "db is down");
    }
}
