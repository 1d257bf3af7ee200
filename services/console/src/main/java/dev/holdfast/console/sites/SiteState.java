package dev.holdfast.console.sites;

/** How a site is, in the order of the page: the worst first. */
public enum SiteState {
    /** Something does not work now. */
    FAILING("failing", "bad", "bad"),
    /** What is known is old, or nothing is known. */
    NOT_REACHED("not-reached", "old", "bad"),
    /** The next fault would cost more than it should. */
    WARNING("warning", "warn", "warn"),
    /** Its entry in sites.yaml is wrong. */
    BROKEN("broken", "warn", "warn"),
    /** It is being read for the first time. */
    STARTING("starting", "old", "unknown"),
    WELL("well", "ok", "ok");

    private final String word;
    private final String icon;
    private final String tone;

    SiteState(String word, String icon, String tone) {
        this.word = word;
        this.icon = icon;
        this.tone = tone;
    }

    /** The value of {@code data-state}. */
    public String word() {
        return word;
    }

    /** The icon of its row. */
    public String icon() {
        return icon;
    }

    /** The class of the sentence for all sites, if this is the worst state. */
    public String tone() {
        return tone;
    }
}
