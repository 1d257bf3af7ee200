package dev.holdfast.alerts;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.guest.DurationText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Takes messages without blocking. Each channel has its own queue and thread, so a receiver that hangs delays no other.
 * A receiver that took a message does not get it again from this process.
 */
public final class Outbox implements AutoCloseable {

    /** For all of a message, including its time in the queue. */
    public static final Duration LIMIT = Duration.ofSeconds(30);

    static final int MOST_WAITING = 32;
    private static final int MOST_REMEMBERED = 256;

    private final ReceiversFile file;
    private final Sender sender;
    private final Duration limit;
    private final Lane email = new Lane(Channel.EMAIL);
    private final Lane webhook = new Lane(Channel.WEBHOOK);
    private final Lane deadManSwitch = new Lane(Channel.DEAD_MAN_SWITCH);

    Outbox(ReceiversFile file, Sender sender, Duration limit) {
        this.file = file;
        this.sender = sender;
        this.limit = limit;
    }

    public static Outbox of(NodeFolder node) {
        return new Outbox(new ReceiversFile(node), new SenderProcess(node), LIMIT);
    }

    /** Sends to the receivers that the file names now. The result comes within the limit, and is never an exception. */
    CompletableFuture<Outcome> send(Alert alert) {
        return email.take(alert).thenCombine(webhook.take(alert), (byMail, byWebhook) -> {
            List<Outcome> outcomes =
                    Stream.concat(byMail.stream(), byWebhook.stream()).toList();
            return outcomes.isEmpty()
                    ? new Outcome(Outcome.Reach.NONE, ReceiversFile.NAME + " changed while it was read")
                    : Outcome.of(outcomes);
        });
    }

    /** Calls the dead man's switch; the result is empty if the file names none. */
    CompletableFuture<Optional<Outcome>> callDeadManSwitch(Alert call) {
        return deadManSwitch.take(call);
    }

    @Override
    public void close() {
        Stream.of(email, webhook, deadManSwitch).forEach(lane -> lane.thread.shutdownNow());
    }

    /** One channel. It has no thread while it has no work. */
    private final class Lane {

        private final Channel channel;
        private final ThreadPoolExecutor thread;
        private final SequencedMap<String, Outcome> taken = new LinkedHashMap<>();

        Lane(Channel channel) {
            this.channel = channel;
            this.thread = new ThreadPoolExecutor(
                    1,
                    1,
                    1,
                    TimeUnit.MINUTES,
                    new ArrayBlockingQueue<>(MOST_WAITING),
                    Thread.ofPlatform().daemon().name("alert-sender").factory());
            thread.allowCoreThreadTimeOut(true);
        }

        CompletableFuture<Optional<Outcome>> take(Alert alert) {
            long deadline = System.nanoTime() + limit.toNanos();
            try {
                return CompletableFuture.supplyAsync(() -> deliver(alert, deadline), thread)
                        .exceptionally(unexpected -> failed("unexpected " + unexpected.getCause()))
                        .completeOnTimeout(tooLate(), limit.toNanos(), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException full) {
                return CompletableFuture.completedFuture(failed(MOST_WAITING + " messages are waiting already"));
            }
        }

        private synchronized Optional<Outcome> deliver(Alert alert, long deadline) {
            if (taken.containsKey(alert.id())) {
                return Optional.of(taken.get(alert.id()));
            }
            try {
                if (!file.read().has(channel)) {
                    return Optional.empty();
                }
                Duration left = Duration.ofNanos(deadline - System.nanoTime());
                return left.isPositive()
                        ? Optional.of(remembered(alert, sender.send(channel, alert, left)))
                        : tooLate();
            } catch (UnusableReceivers unusable) {
                return Optional.of(new Outcome(Outcome.Reach.NONE, unusable.getMessage()));
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
                return failed("the node is stopping");
            }
        }

        private Outcome remembered(Alert alert, Outcome outcome) {
            if (outcome.reach() != Outcome.Reach.NONE) {
                taken.put(alert.id(), outcome);
            }
            if (taken.size() > MOST_REMEMBERED) {
                taken.pollFirstEntry();
            }
            return outcome;
        }

        private Optional<Outcome> tooLate() {
            return failed(
                    "no answer within " + DurationText.of(limit) + ". Check the server's address and the firewall");
        }

        private Optional<Outcome> failed(String why) {
            return Optional.of(Outcome.failed(channel, why));
        }
    }
}
