package dev.holdfast.core.event;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.probe.LifeSign;
import java.time.Duration;

/** A decision about whether and where a guest is restarted. None starts or stops it by itself. */
public sealed interface SupervisionEvent extends GuestEvent {

    /** It does not answer its probe, but lives, and is left alone. */
    record ProbeExcused(String guest, String node, long epoch, LifeSign sign, String detail)
            implements SupervisionEvent {
        @Override
        public String summary() {
            return guest + " on " + node + " " + sign.says() + ": " + detail;
        }
    }

    /** Its probe only reports, for so much log time. */
    record GuestMaintenanceBegun(String guest, String who, String why, Duration duration) implements SupervisionEvent {
        @Override
        public String summary() {
            return guest + " is in maintenance for " + DurationText.of(duration) + ", by " + who
                    + (why.isBlank() ? "" : ": " + why);
        }
    }

    /** Its probe counts again. */
    record GuestMaintenanceEnded(String guest, String reason) implements SupervisionEvent {
        @Override
        public String summary() {
            return "the maintenance of " + guest + " is over: " + reason;
        }
    }

    /** It was shut down from inside, which is no failure. If it stays, it counts as stopped. */
    record GuestShutDown(String guest, String node, boolean stays) implements SupervisionEvent {
        @Override
        public String summary() {
            return guest + " was shut down from inside on " + node
                    + (stays ? " and stays stopped" : " and is started again");
        }
    }

    /** Its error will be tried again after so much log time. */
    record RetryScheduled(String guest, Duration after) implements SupervisionEvent {
        @Override
        public String summary() {
            return guest + " is tried again in " + DurationText.of(after);
        }
    }

    /** It leaves its error, with all its restarts and relocations. */
    record ErrorRetried(String guest) implements SupervisionEvent {
        @Override
        public String summary() {
            return guest + " is tried again after its error";
        }
    }

    /** A person has seen to its restarts. */
    record RestartsForgotten(String guest) implements SupervisionEvent {
        @Override
        public String summary() {
            return guest + ": its restarts are forgotten";
        }
    }

    /** What that node lacks to start it; null for nothing. */
    record ReadinessChanged(String guest, String node, String lacks) implements SupervisionEvent {
        @Override
        public String summary() {
            return lacks == null
                    ? guest + " can start on " + node + " again"
                    : guest + " cannot start on " + node + ": " + node + " " + lacks;
        }
    }

    /** That node could not start it: others are tried first. */
    record NodePassedOver(String guest, String node) implements SupervisionEvent {
        @Override
        public String summary() {
            return guest + ": node " + node + " cannot start it, other nodes are tried first";
        }
    }

    /** A network card of the machine has left its bridge, or is there again. The machine runs on either way. */
    record CardsChanged(String guest, String node, boolean connected, String detail) implements SupervisionEvent {
        @Override
        public String summary() {
            return guest + " on " + node + ": " + detail;
        }
    }
}
