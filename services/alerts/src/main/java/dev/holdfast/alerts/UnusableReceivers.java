package dev.holdfast.alerts;

/** An alerts.yaml, or a file that it names, cannot be used. The message says why and holds no secret. */
public final class UnusableReceivers extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnusableReceivers(String message) {
        super(message);
    }
}
