package dev.holdfast.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.AlertMessage.Kind;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.event.AttentionEvent.AlertOrdered;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which orders node a carries out, and what it reports. Its webhook works and its mail server is down. */
@Timeout(60)
class AlertOrdersTest {

    private static final Incarnation EARLIER = new Incarnation(1, 1);
    private static final Incarnation PRESENT = new Incarnation(1, 2);

    private final List<Alert> posted = new CopyOnWriteArrayList<>();
    private final BlockingQueue<AlertReport> reports = new LinkedBlockingQueue<>();
    private AlertOrders orders;

    @BeforeEach
    void begin(@TempDir Path folder) throws IOException {
        ReceiversFile file = new ReceiversFile(new NodeFolder(folder));
        Files.writeString(
                file.path(), "email: {host: localhost, from: a@b, to: a@b}\nwebhook: {url: 'http://localhost/'}");
        orders = new AlertOrders("clinic", "a", new Outbox(file, this::send, Outbox.LIMIT));
    }

    @AfterEach
    void end() {
        orders.close();
    }

    @Test
    void onlyOrdersForThisNodeAndItsPresentIncarnationAreSent() throws InterruptedException {
        orders.begin(EARLIER, reports::add);
        orders.end();
        orders.see(order("after-the-end", Kind.TROUBLE, "a", EARLIER));
        orders.see(order("early", Kind.TROUBLE, "a", PRESENT));
        orders.begin(PRESENT, reports::add);
        orders.see(order("old", Kind.TROUBLE, "a", EARLIER));
        orders.see(order("foreign", Kind.TROUBLE, "b", PRESENT));
        orders.see(order("own", Kind.TROUBLE, "a", PRESENT));

        assertThat(List.of(reports.take(), reports.take()))
                .extracting(AlertReport::messageId)
                .containsExactlyInAnyOrder("early", "own");
        assertThat(posted).extracting(Alert::id).containsExactly("early", "own");
        assertThat(posted.getLast().subjects()).containsExactly("guest/db");
    }

    @ParameterizedTest
    @CsvSource({"TROUBLE, true", "TEST, false"})
    void oneReceiverIsEnoughForAnAlertButNotForATest(Kind kind, boolean sent) throws InterruptedException {
        orders.begin(PRESENT, reports::add);

        orders.see(order("m", kind, "a", PRESENT));

        AlertReport report = reports.take();
        assertThat(report)
                .isEqualTo(
                        new AlertReport("a", PRESENT, "m", 2, sent, "e-mail failed: down; webhook sent", report.at()));
    }

    private Outcome send(Channel channel, Alert alert, Duration within) {
        if (channel == Channel.EMAIL) {
            return Outcome.failed(channel, "down");
        }
        posted.add(alert);
        return Outcome.sent(channel);
    }

    private static Decision order(String id, Kind kind, String node, Incarnation incarnation) {
        List<TroubleId> troubles = List.of(new TroubleId(TroubleId.Kind.GUEST, "db"));
        return new Decision(
                1,
                new Cause(Rule.R6_SILENCE, new Position("node.heartbeats", 7), 7, List.of()),
                new AlertOrdered(new AlertMessage(id, kind, "db waits", "text", troubles, null), node, incarnation, 2));
    }
}
