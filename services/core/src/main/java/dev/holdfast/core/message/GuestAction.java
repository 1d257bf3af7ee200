package dev.holdfast.core.message;

/** What a person can have a node do to a running guest. */
public enum GuestAction {
    RESET("resets it"),
    POWER_BUTTON("presses its power button"),
    DRIVES("changes its drives"),
    SCREEN("opens its screen"),
    SERIAL("opens its serial line"),
    LOG("reads its log"),
    USAGE("looks at its usage"),
    CHECK_ROLLBACK("checks a rollback"),
    DELETE_DISK("deletes an unused disk");

    private final String words;

    GuestAction(String words) {
        this.words = words;
    }

    /** The end of a sentence that begins with the person. */
    public String words() {
        return words;
    }

    public boolean hasViewer() {
        return this == SCREEN || this == SERIAL || this == LOG || this == USAGE;
    }
}
