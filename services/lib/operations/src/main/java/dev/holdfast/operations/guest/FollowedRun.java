package dev.holdfast.operations.guest;

import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.overview.GuestPlace;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Waits for the effect of a start or a stop that the cluster has accepted, and says what came of it. */
@NullMarked
public final class FollowedRun {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);
    /** A guest that has waited for so long waits for a person, or for another node. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

    private static final Duration LAST_COPY_WITHIN = Duration.ofSeconds(5);

    private final Supplier<ClusterState> states;
    private final String name;
    private final ProgressListener.Transfer progress;
    private final long begun = System.nanoTime();

    public FollowedRun(Supplier<ClusterState> states, String guest, ProgressListener.Transfer progress) {
        this.states = states;
        this.name = guest;
        this.progress = progress;
    }

    public String awaitStart() {
        long waitsSince = System.nanoTime();
        for (GuestState guest = read(); guest != null && guest.isWanted(); guest = next()) {
            GuestPlace place = GuestPlace.of(guest);
            if (Boolean.TRUE.equals(place.answering())) {
                return "Guest %s answers on %s after %s.".formatted(name, place.node(), elapsed());
            }
            if (guest.phase() instanceof GuestPhase.Errored errored) {
                throw Failure.failed("guest %s is in error: %s. See 'guest log %1$s', and then run 'guest clear %1$s'"
                        .formatted(name, errored.reason()));
            }
            if (place.node() != null) {
                waitsSince = System.nanoTime();
            } else if (System.nanoTime() - waitsSince > LONGEST_WAIT.toNanos()) {
                return "Guest %s does not start yet%s. It starts by itself as soon as it can."
                        .formatted(name, why(guest));
            }
            progress.at(
                    place.node() == null
                            ? "Waiting to start " + name + why(guest)
                            : "Starting " + name + " on " + place.node(),
                    0,
                    0);
        }
        throw changedMeanwhile();
    }

    public String awaitStop() {
        for (GuestState guest = read(); guest != null && !guest.isWanted(); guest = next()) {
            if (guest.runners().isEmpty()) {
                return "Stopped %s after %s.".formatted(name, elapsed()) + lastData(guest);
            }
            if (guest.phase() instanceof GuestPhase.Errored errored) {
                throw Failure.failed("guest %s has not stopped: %s".formatted(name, errored.reason()));
            }
            progress.at("Stopping " + name + " on " + guest.runners().getFirst().node(), 0, 0);
        }
        throw changedMeanwhile();
    }

    private String lastData(GuestState stopped) {
        long end = System.nanoTime() + LAST_COPY_WITHIN.toNanos();
        GuestState guest = stopped;
        while (guest != null && guest.isAtRest() && guest.onlyHolder().isPresent() && System.nanoTime() - end < 0) {
            progress.at("Copying the last data of " + name, 0, 0);
            guest = next();
        }
        if (guest == null || !guest.isAtRest()) {
            return "";
        }
        List<String> holders = List.copyOf(guest.holdersOfNewestData());
        return switch (holders.size()) {
            case 0 -> "";
            case 1 ->
                " Its last data is only on %s so far. 'status' warns until it is copied.".formatted(holders.getFirst());
            default ->
                " Its last data is on %s and %s."
                        .formatted(String.join(", ", holders.subList(0, holders.size() - 1)), holders.getLast());
        };
    }

    private static String why(GuestState guest) {
        return guest.waiting() == null
                ? ""
                : ": " + PlainReason.of(guest.waiting().reason());
    }

    private Failure changedMeanwhile() {
        return Failure.failed(
                "another request has changed %s meanwhile. 'events --guest %<s' shows it".formatted(name));
    }

    private String elapsed() {
        return Span.of(Duration.ofNanos(System.nanoTime() - begun));
    }

    private @Nullable GuestState next() {
        Waiting.pause(BETWEEN_LOOKS);
        return read();
    }

    private @Nullable GuestState read() {
        return states.get().guests().get(name);
    }
}
