package dev.holdfast.core.event;

import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.alert.AlertSilence;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;

/** A decision about troubles, claims and alerts. None changes what runs where. */
public sealed interface AttentionEvent extends ClusterEvent {

    /** Alerts are on. */
    record AlertsEnabled(Duration settle, String who) implements AttentionEvent {
        @Override
        public String summary() {
            return "alerts turned on by " + who + "; a trouble is over when it has been gone for "
                    + DurationText.of(settle);
        }
    }

    /** Alerts are off. Open troubles and unsent messages are forgotten. */
    record AlertsDisabled(String who) implements AttentionEvent {
        @Override
        public String summary() {
            return "alerts turned off by " + who;
        }
    }

    /** The rules for alerts failed. Alerts are off and all claims have ended, so that other decisions go on. */
    record AlertsFailed(String reason) implements AttentionEvent {
        @Override
        public String summary() {
            return "alerts are off after an internal error (" + reason + "); turn them on again";
        }
    }

    /** New messages are held back. */
    record AlertsSilenced(AlertSilence silence) implements AttentionEvent {
        @Override
        public String summary() {
            return "alerts silenced for " + DurationText.of(silence.duration()) + " by " + silence.who()
                    + (silence.why().isBlank() ? "" : ": " + silence.why());
        }
    }

    /** Messages are sent again. */
    record SilenceEnded(String reason) implements AttentionEvent {
        @Override
        public String summary() {
            return "alerts are no longer silenced: " + reason;
        }
    }

    /** A person works on a subject. It replaces an earlier claim of that subject. */
    record TroubleClaimed(Claim claim) implements AttentionEvent {
        @Override
        public String entity() {
            return claim.subject().name();
        }

        @Override
        public String summary() {
            return claim.who() + " works on " + claim.subject() + (claim.why().isBlank() ? "" : ": " + claim.why());
        }
    }

    /** Nobody works on the subject any more. */
    record ClaimEnded(Subject subject, String who, String reason) implements AttentionEvent {
        @Override
        public String entity() {
            return subject.name();
        }

        @Override
        public String summary() {
            return who + " no longer works on " + subject + ": " + reason;
        }
    }

    /** Something needs a person. */
    record TroubleOpened(TroubleId trouble, String says) implements AttentionEvent {
        @Override
        public String entity() {
            return trouble.subject().name();
        }

        @Override
        public String summary() {
            return "needs a person: " + says;
        }
    }

    /** A trouble has been gone for the settling time. */
    record TroubleClosed(TroubleId trouble, Duration lasted) implements AttentionEvent {
        @Override
        public String entity() {
            return trouble.subject().name();
        }

        @Override
        public String summary() {
            return "the trouble with " + trouble + " is over; it lasted " + lasted.toSeconds() + " s";
        }
    }

    /** That incarnation of that node is to send the message and to file an {@code AlertReport}. */
    record AlertOrdered(AlertMessage message, String node, Incarnation incarnation, int attempt)
            implements AttentionEvent {
        @Override
        public String summary() {
            return node + " is to send the alert \"" + message.subject() + "\""
                    + (attempt == 1 ? "" : ", attempt " + attempt);
        }
    }

    /** An attempt to send a message has ended. */
    record AlertAnswered(AlertResult result) implements AttentionEvent {
        @Override
        public String summary() {
            return result.node() + (result.sent() ? " sent" : " did not send") + " the alert \"" + result.subject()
                    + "\": " + result.detail() + (result.sent() || result.retryIn() != null ? "" : "; given up");
        }
    }
}
