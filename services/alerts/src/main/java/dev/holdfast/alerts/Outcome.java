package dev.holdfast.alerts;

import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.text.PlainText;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What became of a message.
 *
 * @param detail one line for people, without secrets
 */
public record Outcome(Reach reach, String detail) {

    private static final int MOST_CHARACTERS = 600;

    /** How many of the receivers took it. */
    public enum Reach {
        ALL,
        SOME,
        NONE
    }

    public Outcome {
        detail = Passwords.masked(PlainText.line(detail)).strip();
        detail = detail.substring(0, Math.min(detail.length(), MOST_CHARACTERS));
    }

    public static Outcome sent(Channel channel) {
        return new Outcome(Reach.ALL, channel.label + " sent");
    }

    public static Outcome failed(Channel channel, String why) {
        return new Outcome(Reach.NONE, channel.label + AlertResult.FAILED + ": " + why);
    }

    /** Of one message on several channels. */
    static Outcome of(List<Outcome> each) {
        List<Reach> reaches = each.stream().map(Outcome::reach).distinct().toList();
        return new Outcome(
                reaches.size() == 1 ? reaches.getFirst() : Reach.SOME,
                each.stream().map(Outcome::detail).distinct().collect(Collectors.joining("; ")));
    }
}
