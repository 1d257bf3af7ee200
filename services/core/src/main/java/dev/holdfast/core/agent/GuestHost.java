package dev.holdfast.core.agent;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.message.GuestReport;

/** What a {@link GuestRunner} needs of a real or a simulated node, for one guest: disk, guard and log. */
public interface GuestHost {

    /** The floor could not be read or written. */
    final class FloorFailure extends Exception {

        private static final long serialVersionUID = 1L;

        public FloorFailure(Exception cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** What the node knows of its lease and its guard at this moment. */
    record Permit(boolean leaseHeld, boolean guardArmed) {}

    /** What the guard holds of one epoch of the guest. */
    sealed interface Presence {

        /** No process of it is left. */
        record Absent() implements Presence {}

        /** It runs, with that main process. */
        record Running(long pid) implements Presence {}

        /** It is starting, frozen or ending. */
        record Changing() implements Presence {}

        /** The guard did not answer. */
        record Unknown(String why) implements Presence {}
    }

    /** The points of a start at which a simulated node may stand still or die. */
    enum Step {
        /** The start rule has allowed it. */
        ACCEPTED,
        /** Heartbeats name the guest. The floor is not written yet. */
        ANNOUNCED
    }

    /** The greatest epoch filed for the guest on this machine; 0 for none. */
    long floor() throws FloorFailure;

    /** Returns once the floor is durable. */
    void raiseFloor(long epoch) throws FloorFailure;

    Permit permit();

    Presence find(long epoch);

    /**
     * Prepares the volume, asks the guard to start the guest, and reports the outcome. A refusal of the guard goes to
     * {@link GuestRunner#startRefused}.
     */
    void start(StartGuest order);

    /** Takes over a guest that an earlier process of this service started, and reports it as started. */
    void adopt(StartGuest order, long pid);

    /** Asks the guard to stop the guest, and hands its answer to {@link GuestRunner#stopAnswered}. */
    void stop(StopGuest order, StartGuest present);

    void file(GuestReport report);

    /** Files the end of a run. The host may add how long the guest had not answered. */
    void fileEnd(GuestReport end);

    /** Something went wrong that no report covers. */
    void warn(String message);

    /** Runs the task after a short pause, in turn with the orders. */
    void later(Runnable task);

    /** Goes on with a start. No other order for the guest may be handled in between. */
    default void after(Step step, Runnable next) {
        next.run();
    }
}
