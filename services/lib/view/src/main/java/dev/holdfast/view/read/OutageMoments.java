package dev.holdfast.view.read;

import dev.holdfast.audit.receipt.Reading;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Runner;
import dev.holdfast.encoding.Received;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks up on the log when guests answered last and first. Reads a few small pieces of it, when asked. To be closed. */
final class OutageMoments implements LastOutages.Moments, AutoCloseable {

    /** Heartbeats that may be written until a node is fenced, with several nodes and the longest profile. */
    private static final long SILENCE = 400;

    /** The same for a node whose guests ran on promises for two minutes, with the shortest heartbeat interval. */
    private static final long SILENCE_ON_PROMISES = 4000;
    /** Guests that fail together are looked up in the same piece of the log. */
    private static final long PIECE = 200;

    /** Of more than so many outages at different times only the wall clocks are asked. */
    private static final int MOST_PIECES = 16;

    private final ClusterAccess access;
    private final Map<Long, List<Received>> pieces = new HashMap<>();
    private final Map<Long, List<Received>> longPieces = new HashMap<>();
    private TopicTail beats;
    private TopicTail reports;

    OutageMoments(ClusterAccess access) {
        this.access = access;
    }

    @Override
    public Optional<Reading> reported(Decision decision) {
        if (!decision.cause().input().topic().equals(TopicCatalogue.GUEST_REPORTS.name())) {
            return Optional.empty();
        }
        reports = reports == null ? access.tail(TopicCatalogue.GUEST_REPORTS) : reports;
        long offset = decision.cause().input().offset();
        return reports.between(offset, offset).stream()
                .filter(Received.Message.class::isInstance)
                .map(Received.Message.class::cast)
                .findFirst()
                .map(message -> new Reading(message.origin().recordedAt(), clocks(decision.cause().logOffset()))
                        .before(silence(message.body())));
    }

    private static Duration silence(Record report) {
        return switch (report) {
            case GuestReport.GuestHealth health -> health.silentFor();
            case GuestReport.GuestStopped stopped -> stopped.silentFor();
            default -> null;
        };
    }

    @Override
    public Optional<Reading> lastBeat(Runner runner, Decision decision) {
        long offset = decision.cause().logOffset();
        List<Received> near = before(offset);
        return lastBeat(runner, near).or(() -> near.isEmpty()
                ? Optional.empty()
                : lastBeat(runner, longPieces.computeIfAbsent(offset, end -> beats.between(end - SILENCE_ON_PROMISES, end))));
    }

    private static Optional<Reading> lastBeat(Runner runner, List<Received> records) {
        String life = runner.node() + "/" + runner.incarnation();
        Map<String, Reading.Tick> clocks = new HashMap<>();
        Reading last = null;
        for (Received received : records) {
            Optional<Heartbeat> beat = beat(received, clocks);
            if (beat.isPresent() && life(beat.get()).equals(life)) {
                last = new Reading(received.origin().recordedAt(), clocks);
            }
        }
        return Optional.ofNullable(last);
    }

    private Map<String, Reading.Tick> clocks(long offset) {
        Map<String, Reading.Tick> clocks = new HashMap<>();
        before(offset).forEach(received -> beat(received, clocks));
        return clocks;
    }

    private static Optional<Heartbeat> beat(Received received, Map<String, Reading.Tick> clocks) {
        if (received instanceof Received.Message message && message.body() instanceof Heartbeat beat) {
            clocks.merge(beat.node(), new Reading.Tick(life(beat), beat.sentAt(), message.origin().offset()), Reading.Tick::then);
            return Optional.of(beat);
        }
        return Optional.empty();
    }

    private static String life(Heartbeat beat) {
        return beat.node() + "/" + beat.incarnation();
    }

    private List<Received> before(long offset) {
        long piece = offset / PIECE;
        if (!pieces.containsKey(piece)) {
            if (pieces.size() == MOST_PIECES) {
                return List.of();
            }
            beats = beats == null ? access.tail(TopicCatalogue.NODE_HEARTBEATS) : beats;
            pieces.put(piece, beats.between(piece * PIECE - SILENCE, (piece + 1) * PIECE));
        }
        return pieces.get(piece).stream().filter(received -> received.origin().offset() <= offset).toList();
    }

    @Override
    public void close() {
        if (beats != null) {
            beats.close();
        }
        if (reports != null) {
            reports.close();
        }
    }
}
