package dev.holdfast.core.message;

/** Puts a version of the rules in force. It stands on {@code cluster.settings} under {@link #KEY}, and never lowers the version. */
public record RaiseRules(RulesVersion version, String who) implements Message {

    public static final String KEY = "rules";

    @Override
    public String summary() {
        return who + " asks for rules version " + version.number();
    }
}
