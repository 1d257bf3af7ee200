package dev.holdfast.alerts;

/** A way out of the cluster. */
public enum Channel {
    EMAIL("e-mail"),
    WEBHOOK("webhook"),
    DEAD_MAN_SWITCH("dead man's switch");

    final String label;

    Channel(String label) {
        this.label = label;
    }
}
