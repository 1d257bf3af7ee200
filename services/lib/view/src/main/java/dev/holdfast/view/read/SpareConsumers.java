package dev.holdfast.view.read;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the reads of one command share consumers, because each new one has to connect and log in. Only young ones are used again: one
 * that is kept would stay with a leader that is cut off from the others.
 */
@NullMarked
final class SpareConsumers {
    private static final Duration YOUNG = Duration.ofSeconds(2);

    /** One consumer, while a reader has it. */
    record Loan(Consumer<byte[], byte[]> consumer, long madeAt, SpareConsumers lender) {
        void giveBack() {
            lender.take(this);
        }
    }

    private final Deque<Loan> spare = new ArrayDeque<>();
    private boolean closed;

    Loan lend(Supplier<Consumer<byte[], byte[]>> maker) {
        return young().orElseGet(() -> new Loan(maker.get(), System.nanoTime(), this));
    }

    private synchronized Optional<Loan> young() {
        while (!spare.isEmpty() && System.nanoTime() - spare.getFirst().madeAt() > YOUNG.toNanos()) {
            discard(spare.removeFirst());
        }
        return Optional.ofNullable(spare.pollFirst());
    }

    private synchronized void take(Loan loan) {
        if (closed) {
            discard(loan);
        } else {
            spare.add(loan);
        }
    }

    /** Nobody waits for that. */
    private static void discard(Loan loan) {
        Thread.ofVirtual().start(() -> loan.consumer().close(CloseOptions.timeout(Duration.ofSeconds(1))));
    }

    synchronized void close() {
        closed = true;
        spare.forEach(SpareConsumers::discard);
        spare.clear();
    }
}
