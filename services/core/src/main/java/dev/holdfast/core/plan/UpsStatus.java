package dev.holdfast.core.plan;

/** How a host gets its power. */
public enum UpsStatus {
    NONE("is not watched"),
    ONLINE("has mains power"),
    BATTERY("runs on battery"),
    LOW("runs on battery, and is nearly empty"),
    SILENT("does not answer");

    private final String says;

    UpsStatus(String says) {
        this.says = says;
    }

    /** The end of a sentence that begins with the UPS. */
    public String says() {
        return says;
    }

    public boolean isOnBattery() {
        return this == BATTERY || this == LOW;
    }
}
