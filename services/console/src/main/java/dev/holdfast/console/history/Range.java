package dev.holdfast.console.history;

import dev.holdfast.view.Failure;
import java.util.Arrays;

/** How much a timeline shows. */
public enum Range {
    OUTAGE("outage", "last outage"),
    HOUR("1h", "1 hour"),
    DAY("1d", "1 day");

    private final String value;
    private final String label;

    Range(String value, String label) {
        this.value = value;
        this.label = label;
    }

    static Range of(String value) {
        return Arrays.stream(values())
                .filter(range -> range.value.equalsIgnoreCase(value.strip()))
                .findFirst()
                .orElseThrow(() -> Failure.badInput("range=" + value + " is not a range. Use outage, 1h or 1d."));
    }

    /** Its value in a URL; null for the default. */
    public String parameter() {
        return this == HOUR ? null : value;
    }

    public String label() {
        return label;
    }
}
