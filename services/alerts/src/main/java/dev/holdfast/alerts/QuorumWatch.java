package dev.holdfast.alerts;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.wire.GuardAnswer;
import dev.holdfast.core.alert.AlertMessage.Kind;
import dev.holdfast.core.alert.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a voter sends without an order: the messages of {@link QuorumLoss}, and the calls of the dead man's switch. */
public final class QuorumWatch {

    static final Duration CALL_EVERY = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(QuorumWatch.class);
    private static final int GUESTS_NAMED = 20;
    private static final Duration FIRST_RETRY = Duration.ofMinutes(1);
    private static final Duration LONGEST_RETRY = Duration.ofMinutes(15);

    private final String cluster;
    private final String node;
    private final ReceiversFile receivers;
    private final Path file;
    private final Outbox outbox;
    private final Supplier<Optional<GuardAnswer>> guard;
    private AlertSwitch alerts;
    private QuorumLoss loss;
    private String written;
    private Duration untilCall = Duration.ZERO;
    private Duration untilRetry = Duration.ZERO;
    private Duration retry = FIRST_RETRY;
    private boolean isStarting = true;

    /** @param guard asked only for a message */
    public QuorumWatch(
            String cluster, String node, NodeFolder folder, Outbox outbox, Supplier<Optional<GuardAnswer>> guard) {
        this.cluster = cluster;
        this.node = node;
        this.receivers = new ReceiversFile(folder);
        this.file = folder.root().resolve(AlertMemory.NAME);
        this.outbox = outbox;
        this.guard = guard;
        AlertMemory kept = AlertMemory.read(file);
        this.alerts = kept.alerts();
        this.loss = kept.loss();
        this.written = kept.text();
    }

    /**
     * Takes one look. Call it again only when the result is complete.
     *
     * @param elapsed since the look before
     * @return completes when what was due is sent, or has failed
     */
    public synchronized CompletableFuture<?> see(QuorumObservation look, Duration elapsed, Instant now) {
        isStarting &= !look.hasQuorum();
        alerts = look.alerts.orElse(alerts);
        if (!alerts.on()) {
            loss = QuorumLoss.NONE;
            keep();
            return CompletableFuture.completedFuture(null);
        }
        boolean silenced = alerts.isSilenced(now);
        Duration limit = look.hasQuorum() && loss.equals(QuorumLoss.NONE) ? Receivers.NO_QUORUM_AFTER : limit();
        loss = look.hasQuorum() ? loss.withQuorum(elapsed) : loss.withoutQuorum(elapsed, now, limit, silenced);
        keep();
        untilCall = untilCall.minus(elapsed);
        untilRetry = untilRetry.minus(elapsed);
        Optional<Kind> due = loss.due(limit, silenced).filter(_ -> !untilRetry.isPositive());
        if (due.isPresent()) {
            Alert alert = message(due.get(), look, now);
            return outbox.send(alert).thenAccept(outcome -> sent(alert, outcome));
        }
        return look.hasQuorum() && !untilCall.isPositive() ? call(now) : CompletableFuture.completedFuture(null);
    }

    /** The node is stopped in order. */
    public synchronized void stopped() {
        if (alerts.on()) {
            loss = loss.stopped();
            keep();
        }
    }

    /** A node's own start can take longer than a short limit, and says nothing about the others. */
    private Duration limit() {
        try {
            Duration set = receivers.read().noQuorumAfter();
            return isStarting && set.compareTo(Receivers.NO_QUORUM_AFTER) < 0 ? Receivers.NO_QUORUM_AFTER : set;
        } catch (UnusableReceivers loggedWhenSending) {
            return Receivers.NO_QUORUM_AFTER;
        }
    }

    private Alert message(Kind kind, QuorumObservation look, Instant now) {
        Instant since = loss.since().truncatedTo(ChronoUnit.SECONDS);
        boolean isOver = kind == Kind.OVER;
        String text = isOver
                ? "Node %s has a quorum again since %s. It lost the quorum at %s."
                        .formatted(node, now.minus(loss.well()).truncatedTo(ChronoUnit.SECONDS), since)
                : "Node %s has had no quorum since %s. %s\nCheck power and network, then run: holdfast doctor"
                        .formatted(node, since, cause(look));
        String id = "no-quorum-" + node + "-" + since.getEpochSecond() + (isOver ? "-over" : "");
        String headline = "Node " + node + (isOver ? " has a quorum again" : " has no quorum");
        List<String> subjects = List.of(Alert.subject(Subject.CLUSTER), Alert.subject(Subject.node(node)));
        return new Alert(id, cluster, node, kind, headline, subjects, text);
    }

    private String cause(QuorumObservation look) {
        Optional<GuardAnswer> promised = guard.get().filter(GuardAnswer::onPromises);
        if (promised.isPresent()) {
            return onPromises(promised.get().guests());
        }
        if (!look.lease
                && guard.get().filter(answer -> !answer.guests().isEmpty()).isPresent()) {
            return "Its guard still runs guests, as it does while the cluster is disarmed. Nothing restarts or fails over.";
        }
        return look.lease
                ? "It holds its lease, but the cluster makes no decisions. No guest can fail over."
                : "It holds no lease, so it runs no guest. Other nodes keep their guests only while their guards reach each other.";
    }

    private static String onPromises(List<String> guests) {
        String named = String.join(", ", guests.subList(0, Math.min(GUESTS_NAMED, guests.size())))
                + (guests.size() > GUESTS_NAMED ? " and " + (guests.size() - GUESTS_NAMED) + " more" : "");
        return (guests.isEmpty()
                        ? "It has no guests. Its guard reaches other guards, whose guests may run on promises."
                        : "Its guests run on promises: " + named + ".")
                + " Nothing restarts or fails over until the log is back. Leave the hosts on: a guard that is alone ends its guests.";
    }

    private synchronized void sent(Alert alert, Outcome outcome) {
        LOG.info("alert={} {}", alert.id(), outcome.detail());
        if (outcome.reach() == Outcome.Reach.NONE) {
            untilRetry = retry;
            retry = retry.multipliedBy(2).compareTo(LONGEST_RETRY) < 0 ? retry.multipliedBy(2) : LONGEST_RETRY;
        } else {
            retry = FIRST_RETRY;
            loss = loss.sent(alert.kind());
            keep();
        }
    }

    private CompletableFuture<?> call(Instant now) {
        untilCall = CALL_EVERY;
        Alert call = new Alert("alive-" + now.toEpochMilli(), cluster, node, Kind.TEST, "", List.of(), "");
        return outbox.callDeadManSwitch(call)
                .thenAccept(result -> result.filter(outcome -> outcome.reach() == Outcome.Reach.NONE)
                        .ifPresent(outcome -> LOG.warn("{}", outcome.detail())));
    }

    /** A full disk must not hold back the report. */
    private void keep() {
        AlertMemory memory = new AlertMemory(alerts, loss);
        if (!memory.text().equals(written)) {
            written = memory.text();
            try {
                memory.write(file);
            } catch (IOException unwritable) {
                LOG.warn("Cannot write {}: {}", file, unwritable.toString());
            }
        }
    }
}
