package dev.holdfast.replication.schedule;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Whether snapshots of one run are taken, and when. It does no I/O, and {@code OwnedGuest} calls it under its lock.
 *
 * <pre>
 * state                      input    next       meaning
 * Incoming                   resume   Starting   the live migration to this node is complete
 * Starting                   begin    Active     the guest runs, and its plan begins
 * Active                     suspend  Suspended  a live migration takes its last snapshot
 * Suspended                  resume   Active     that migration has failed
 * Active, Suspended          close    Closing    a snapshot under way is still completed
 * Incoming, Starting, Ended  close    Closed
 * Closing                    end      Closed
 * any other but Closed       end      Ended      the run is over; its snapshots are still sent
 * </pre>
 *
 * <p>Snapshots begin only in Active. In any state a person can hold the plan. That does not hold requested snapshots.
 *
 * <pre>
 * pace              input                        next
 * any               hold                         HELD
 * HELD              release                      RELEASED  the points of the plan that have passed are skipped
 * RELEASED          a poll in Active             PLANNED   one snapshot is taken at once
 * RELEASED          release                      PLANNED
 * PLANNED           a poll in Active, when due   PLANNED   one snapshot is taken, unless the guest must rest
 * </pre>
 *
 * <p>Any other input changes nothing. All times are of the node's witness clock.
 */
@NullMarked
public final class SnapshotSchedule {

    /** The states of the first table. */
    public sealed interface State {}

    /** The guest was seen running, and the thread that takes its snapshots has not ended. */
    public sealed interface WithPlan extends State {
        SnapshotPlan plan();
    }

    /** The target of a live migration waits for its source. */
    public record Incoming() implements State {}

    /** The guest was not seen running yet. */
    public record Starting() implements State {}

    /** Snapshots are taken. */
    public record Active(SnapshotPlan plan) implements WithPlan {}

    /** The source of a live migration takes no further snapshot. */
    public record Suspended(SnapshotPlan plan) implements WithPlan {}

    /** Closed, while a snapshot may be under way. */
    public record Closing(SnapshotPlan plan) implements WithPlan {}

    /** The run is over, and its transfers go on. */
    public record Ended() implements State {}

    /** Nothing more is taken or sent. */
    public record Closed() implements State {}

    private enum Pace {
        PLANNED,
        HELD,
        RELEASED
    }

    private State state;
    private Pace pace = Pace.PLANNED;

    /** @param isIncoming whether the run is the target of a live migration */
    public SnapshotSchedule(boolean isIncoming) {
        state = isIncoming ? new Incoming() : new Starting();
    }

    public State state() {
        return state;
    }

    public void begin(SnapshotPlan plan) {
        if (state instanceof Starting) {
            state = new Active(plan);
        }
    }

    public void suspend() {
        if (state instanceof Active(SnapshotPlan plan)) {
            state = new Suspended(plan);
        }
    }

    /** Returns whether the state has changed. */
    public boolean resume() {
        State before = state;
        state = switch (before) {
            case Incoming _ -> new Starting();
            case Suspended(SnapshotPlan plan) -> new Active(plan);
            case Starting _, Active _, Closing _, Ended _, Closed _ -> before;
        };
        return state != before;
    }

    public void close() {
        state = state instanceof WithPlan running ? new Closing(running.plan()) : new Closed();
    }

    public void end() {
        state = isClosed() ? new Closed() : new Ended();
    }

    public void hold() {
        pace = Pace.HELD;
    }

    public void release(Duration now) {
        pace = isHeld() ? Pace.RELEASED : Pace.PLANNED;
        if (pace == Pace.RELEASED && state instanceof WithPlan running) {
            running.plan().skip(now);
        }
    }

    /**
     * Whether a snapshot of the plan is to be taken now. If so, it counts as taken.
     *
     * @param rest how much longer the guest must be left alone after its last pause
     */
    public boolean poll(Duration now, Duration rest) {
        if (!(state instanceof Active(SnapshotPlan plan))) {
            return false;
        }
        boolean isDue = switch (pace) {
            case PLANNED -> plan.due().compareTo(now) <= 0 && !rest.isPositive();
            case HELD -> false;
            case RELEASED -> true;
        };
        if (isDue) {
            pace = Pace.PLANNED;
            plan.take(now);
        }
        return isDue;
    }

    /** When the next snapshot of the plan is due; empty while it is held, and if there is no plan. */
    public Optional<Duration> due() {
        return !isHeld() && state instanceof WithPlan running
                ? Optional.of(running.plan().due())
                : Optional.empty();
    }

    /** How many snapshots of the plan were left out. */
    public long missed() {
        return state instanceof WithPlan running ? running.plan().missed() : 0;
    }

    public boolean isHeld() {
        return pace == Pace.HELD;
    }

    public boolean isClosed() {
        return state instanceof Closing || state instanceof Closed;
    }

    /** Whether no further snapshot will begin. */
    public boolean isOver() {
        return isClosed() || state instanceof Ended;
    }
}
