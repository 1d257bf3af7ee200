package dev.holdfast.node.alerts;

/** A way out of the cluster. */
enum Channel {
    EMAIL("e-mail"),
    WEBHOOK("webhook"),
    DEAD_MAN_SWITCH("dead man's switch");

    final String label;

    Channel(String label) {
        this.label = label;
    }
}
