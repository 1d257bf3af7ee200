package dev.holdfast.core.message;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.probe.LifeSign;
import java.time.Duration;

/** What recovery reports of a guest on its node, on {@code guest.reports} under the guest's name. */
public sealed interface GuestReport extends Message {

    String guest();

    long epoch();

    String node();

    Incarnation incarnation();

    /** The node's witness clock when what is reported was so. */
    Duration at();

    /** The guest's process was started; whether it answers is another report. */
    record GuestStarted(String guest, long epoch, String node, Incarnation incarnation, Duration at, long pid)
            implements GuestReport {
        @Override
        public String summary() {
            return guest + " started on " + node + " under epoch " + epoch;
        }
    }

    /**
     * The guest is dead under this epoch, verified, and the epoch can never start it again.
     *
     * @param asked true after a StopGuest, false if the guest ended by itself
     * @param silentFor how long before that it had answered last; null if that is not known
     * @param shutDown true if it was shut down from inside, in an orderly way
     */
    record GuestStopped(
            String guest, long epoch, String node, Incarnation incarnation, Duration at, boolean asked, String detail,
            Duration silentFor, boolean shutDown)
            implements GuestReport {

        /** One that was not shut down from inside. */
        public GuestStopped(
                String guest, long epoch, String node, Incarnation incarnation, Duration at, boolean asked, String detail,
                Duration silentFor) {
            this(guest, epoch, node, incarnation, at, asked, detail, silentFor, false);
        }

        /** The same of a guest that was shut down from inside. */
        public GuestStopped afterShutdown() {
            return new GuestStopped(guest, epoch, node, incarnation, at, asked, detail, silentFor, true);
        }

        /** Of which nobody knows when it answered last. */
        public GuestStopped(
                String guest, long epoch, String node, Incarnation incarnation, Duration at, boolean asked, String detail) {
            this(guest, epoch, node, incarnation, at, asked, detail, null);
        }

        /** The same of a guest that had answered so long before; null if that is not known. */
        public GuestStopped afterSilence(Duration since) {
            return new GuestStopped(guest, epoch, node, incarnation, at, asked, detail, since, shutDown);
        }

        @Override
        public String summary() {
            return guest + (asked ? " stopped on " : " ended by itself on ") + node + " under epoch " + epoch + ": "
                    + detail;
        }
    }

    /**
     * The start was refused or failed; nothing of it runs, and the epoch can never start it.
     *
     * @param refused true if the node would not even try, as without a lease; false if the guest would not start
     * @param noVolume true if the start needed the guest's live volume, and this node's storage holds none
     * @param reason begins with {@link #OLDER_VOLUME} if a copy elsewhere is newer than the volume there
     * @param unready true if this node lacks something that the guest needs: another node may start it
     */
    record StartFailed(
            String guest, long epoch, String node, Incarnation incarnation, Duration at, boolean refused,
            boolean noVolume, String reason, boolean unready)
            implements GuestReport {

        public static final String OLDER_VOLUME = "older volume: ";

        /** How the reason begins if the volume is missing, unreadable, read-only or full, or lacks what the guest had. */
        public static final String DAMAGED_VOLUME = "damaged volume: ";

        /** One that says nothing of what the node lacks. */
        public StartFailed(
                String guest, long epoch, String node, Incarnation incarnation, Duration at, boolean refused,
                boolean noVolume, String reason) {
            this(guest, epoch, node, incarnation, at, refused, noVolume, reason, false);
        }

        /** The same of a node that lacks something. */
        public StartFailed asUnready() {
            return new StartFailed(guest, epoch, node, incarnation, at, refused, noVolume, reason, true);
        }

        /** Whether the node's disk has gone back: a copy elsewhere is newer than the volume that the guest left there. */
        public boolean isOfOlderVolume() {
            return refused && reason.startsWith(OLDER_VOLUME);
        }

        /** What is wrong with the guest's volume there; null if the start failed for another reason. */
        public String damage() {
            if (refused && reason.startsWith(DAMAGED_VOLUME)) {
                return reason.substring(DAMAGED_VOLUME.length());
            }
            return noVolume ? reason : null;
        }

        @Override
        public String summary() {
            return guest + " did not start on " + node + " under epoch " + epoch + ": " + reason;
        }
    }

    /** The guest was told to stop, and killed, and is not known to be dead: it counts as running. */
    record StopFailed(String guest, long epoch, String node, Incarnation incarnation, Duration at, String reason)
            implements GuestReport {
        @Override
        public String summary() {
            return guest + " could not be stopped on " + node + " under epoch " + epoch + ": " + reason;
        }
    }

    /**
     * What the guest's probe says, filed when it changes.
     *
     * @param answering whether the guest's service answers
     * @param silentFor how long before that it had answered last; null if it answers, or that is not known
     */
    record GuestHealth(
            String guest, long epoch, String node, Incarnation incarnation, Duration at, boolean answering, String detail,
            Duration silentFor)
            implements GuestReport {

        /** Of which nobody knows when it answered last. */
        public GuestHealth(
                String guest, long epoch, String node, Incarnation incarnation, Duration at, boolean answering, String detail) {
            this(guest, epoch, node, incarnation, at, answering, detail, null);
        }

        @Override
        public String summary() {
            return guest + (answering ? " answers on " : " does not answer on ") + node + ": " + detail;
        }
    }

    /** The guest does not answer its probe, but lives. The next {@link GuestHealth} ends this. */
    record GuestAlive(String guest, long epoch, String node, Incarnation incarnation, Duration at, LifeSign sign, String detail)
            implements GuestReport {

        @Override
        public String summary() {
            return guest + " lives on " + node + " without answering its probe: " + detail;
        }
    }

    /**
     * The guest's live volume on this node has failed under its run, or is there and sound although the log says otherwise.
     *
     * @param epoch of the run that uses it; 0 for none
     * @param damage what is wrong, with the path; null if nothing is
     */
    record VolumeChecked(String guest, long epoch, String node, Incarnation incarnation, Duration at, String damage)
            implements GuestReport {
        @Override
        public String summary() {
            return guest + ": its volume on " + node + (damage == null ? " is there" : " is damaged: " + damage);
        }
    }

    /**
     * A network card of the running machine has left its bridge, or is there again.
     *
     * @param connected whether all its cards are on their bridges now
     */
    record CardsChecked(String guest, long epoch, String node, Incarnation incarnation, Duration at, boolean connected, String detail)
            implements GuestReport {
        @Override
        public String summary() {
            return guest + " on " + node + ": " + detail;
        }
    }

    /** What came of an action that a person asked for. */
    record ActionPerformed(
            String guest, long epoch, String node, Incarnation incarnation, Duration at, String command, boolean done, String detail)
            implements GuestReport {
        @Override
        public String summary() {
            return guest + " on " + node + ": " + detail;
        }
    }
}
