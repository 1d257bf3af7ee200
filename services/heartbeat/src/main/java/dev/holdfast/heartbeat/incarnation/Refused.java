package dev.holdfast.heartbeat.incarnation;

/** The node must not begin an incarnation now; the message says why. */
final class Refused extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean provisional;

    /** Holds until a person has looked at it. */
    Refused(String message) {
        this(message, false);
    }

    private Refused(String message, boolean provisional) {
        super(message);
        this.provisional = provisional;
    }

    /** Rests on an answer that may be out of date, so the node asks again. */
    static Refused provisional(String message) {
        return new Refused(message, true);
    }

    boolean isProvisional() {
        return provisional;
    }
}
