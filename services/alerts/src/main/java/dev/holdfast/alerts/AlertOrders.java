package dev.holdfast.alerts;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.alert.AlertMessage.Kind;
import dev.holdfast.core.event.AttentionEvent.AlertOrdered;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.node.Incarnation;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the alerts that the log orders this node's present incarnation to send, and reports what became of each. No
 * method blocks. A report that is lost is not repeated: the log then names another node.
 */
public final class AlertOrders implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AlertOrders.class);

    private final String cluster;
    private final String node;
    private final Outbox outbox;
    /** Orders for another incarnation than the present one: it may be about to begin here. */
    private final Deque<AlertOrdered> early = new ArrayDeque<>();

    private Incarnation present;
    private Consumer<AlertReport> reports;

    public AlertOrders(NodeConfig config, NodeFolder folder) {
        this(config.cluster().name(), config.node(), Outbox.of(folder));
    }

    AlertOrders(String cluster, String node, Outbox outbox) {
        this.cluster = cluster;
        this.node = node;
        this.outbox = outbox;
    }

    /**
     * Works for this incarnation until {@link #end}.
     *
     * @param filing files a report; it is called in a thread of its own and may block
     */
    public synchronized void begin(Incarnation incarnation, Consumer<AlertReport> filing) {
        present = incarnation;
        reports = filing;
        early.stream().filter(order -> order.incarnation().equals(present)).forEach(this::carryOut);
        early.clear();
    }

    /** The incarnation is over. */
    public synchronized void end() {
        present = null;
    }

    /** Takes each decision that the node reads. */
    public void see(Decision decision) {
        if (decision.event() instanceof AlertOrdered order && order.node().equals(node)) {
            take(order);
        }
    }

    private synchronized void take(AlertOrdered order) {
        if (order.incarnation().equals(present)) {
            carryOut(order);
            return;
        }
        early.addLast(order);
        if (early.size() > Outbox.MOST_WAITING) {
            early.removeFirst();
        }
    }

    private void carryOut(AlertOrdered order) {
        Consumer<AlertReport> filing = reports;
        outbox.send(Alert.of(order.message(), cluster, node))
                .thenAcceptAsync(outcome -> file(report(order, outcome), filing), Thread::startVirtualThread);
    }

    /** One receiver is enough, or the log would repeat the message to it. A test is passed only by all. */
    private AlertReport report(AlertOrdered order, Outcome outcome) {
        boolean sent = order.message().kind() == Kind.TEST
                ? outcome.reach() == Outcome.Reach.ALL
                : outcome.reach() != Outcome.Reach.NONE;
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        return new AlertReport(
                node, order.incarnation(), order.message().id(), order.attempt(), sent, outcome.detail(), now);
    }

    private static void file(AlertReport report, Consumer<AlertReport> filing) {
        LOG.info("alert={} {}", report.messageId(), report.detail());
        try {
            filing.accept(report);
        } catch (RuntimeException failed) {
            LOG.warn("Cannot file the report of alert {}: {}", report.messageId(), failed.toString());
        }
    }

    @Override
    public void close() {
        outbox.close();
    }
}
