package dev.holdfast.replication.transfer;

import dev.holdfast.core.state.Discharged;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.replication.transport.TlsConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * From whom a node takes copies, and under which epochs.
 *
 * @param tls empty in a cluster without access control
 * @param issued the greatest epoch that the log has issued, as far as this node has read
 * @param maySend whether the log lets that node speak for that guest, as far as this node has read
 */
public record Admission(Optional<PeerTls> tls, LongSupplier issued, Predicate<Hello> maySend) {

    /** For a target that belongs to no cluster. */
    public static final Admission ANYONE = new Admission(Optional.empty(), () -> Long.MAX_VALUE, _ -> true);

    /** The owner may have read its start a moment before this node does. */
    private static final Duration TO_CATCH_UP = Duration.ofSeconds(2);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);
    private static final Duration TO_SHAKE_HANDS = Duration.ofSeconds(10);

    /** @param guests as the log shows them, by name */
    public static Admission byLog(Optional<PeerTls> tls, LongSupplier issued, Function<String, Optional<GuestState>> guests) {
        return new Admission(tls, issued, hello -> guests.apply(hello.guest()).filter(guest -> isOfSender(guest, hello)).isPresent());
    }

    /** The last writer holds the guest's data anyway, and a move may give it a new epoch for its last copy. */
    private static boolean isOfSender(GuestState guest, Hello hello) {
        boolean isLastWriter = guest.lastWriter() != null && guest.lastWriter().node().equals(hello.source());
        boolean hasRun = Stream.concat(guest.runners().stream(), guest.discharged().stream().map(Discharged::runner))
                .anyMatch(runner -> runner.node().equals(hello.source()) && runner.epoch() == hello.epoch());
        return guest.spec().storageName().equals(hello.volume()) && (isLastWriter || hasRun);
    }

    Connection accept(Connection carrier) throws IOException {
        return tls.isPresent() ? TlsConnection.accept(carrier, tls.get(), TO_SHAKE_HANDS) : carrier;
    }

    /** Whether the other side is not even listened to. */
    boolean isStranger(Connection connection) {
        return tls.filter(own -> own.list().encryptedCopies()).isPresent() && connection.provenNode().isEmpty();
    }

    /** Why the hello does not count. An epoch that counts raises the replica floor for good. */
    Optional<String> objection(Connection connection, Hello hello) {
        Optional<String> other = connection.provenNode().filter(node -> !node.equals(hello.source()));
        if (other.isPresent()) {
            return Optional.of("node " + other.get() + " may not send in the name of another node");
        }
        long end = System.nanoTime() + TO_CATCH_UP.toNanos();
        while (hello.epoch() > issued.getAsLong() || !maySend.test(hello)) {
            if (System.nanoTime() - end > 0) {
                String toWhom = hello.epoch() > issued.getAsLong() ? "" : " to " + hello.source() + " for " + hello.guest();
                return Optional.of("epoch " + hello.epoch() + " was not issued" + toWhom + ", as far as the target has read the log");
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
        return Optional.empty();
    }
}
