package dev.holdfast.core.probe;

/** How a guest shows that it lives, although it does not answer its probe. */
public enum LifeSign {
    /** It answers the probe with a refusal, as of a login. */
    REFUSES("runs, but the probe is refused"),
    /** The machine is given time, for as long as it works its disks as during an update. */
    WORKS("does not answer, and is given time"),
    /** The machine was reset from inside. */
    REBOOTS("reboots");

    private final String says;

    LifeSign(String says) {
        this.says = says;
    }

    /** As the end of a sentence that begins with the guest. */
    public String says() {
        return says;
    }
}
