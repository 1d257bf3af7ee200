package dev.holdfast.core.reason;

import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewords a reason that is stored in a decision, for display. Decisions of older rules keep their first wording
 * for ever. No decision may use the result of this class.
 */
public final class PlainReason {

    private record Wording(Pattern stored, Function<MatchResult, String> plain) {}

    private static final List<Wording> WORDINGS = List.of(
            wording(
                    "silent since offset \\d+; (.+) prove (\\d{1,18}) ms, needed (\\d{1,18}) ms",
                    found -> "no heartbeat for %s (limit %s), confirmed by %s"
                            .formatted(seconds(found.group(2)), seconds(found.group(3)), found.group(1))),
            wording(
                    "it may still run on \\[([^\\s/]+)/[\\d.]+ epoch \\d+]",
                    found -> ("a copy may still be running on node %s. It can start when that copy stops"
                                    + " or %<s is fenced. If %<s is powered off, run 'fence confirm %<s'")
                            .formatted(found.group(1))),
            wording("it may still run on \\[(.+)]", found -> "a copy may still be running on " + found.group(1)),
            wording(
                    "failure 0, next attempt after (\\d+ ms) of log time",
                    found -> "next attempt in " + found.group(1)),
            wording(
                    "failure (\\d+), next attempt after (\\d+ ms) of log time",
                    found -> "failure " + found.group(1) + ", next attempt in " + found.group(2)),
            wording(
                    "less than a majority of the voters is live",
                    _ -> "no quorum: a majority of the voters must be live"),
            wording(
                    "cold start: its newest volume is on (\\S+), which is awaited; or accept the loss",
                    found -> "cold start: its newest volume is on %s. Start %<s, or accept the loss"
                            .formatted(found.group(1))),
            wording(
                    "(.+); the guest runs on there, as no other node can take it",
                    found -> found.group(1) + "; the guest stays there because no other node can take it"),
            wording(
                    "(\\S+) is being shut down, and comes back with it",
                    found -> found.group(1) + " is shutting down; the guest starts again when the node is back"),
            wording(
                    "its newest volume is on (\\S+), which is being shut down and comes back with it",
                    found -> "its newest volume is on %s, which is shutting down. It starts when %<s is back"
                            .formatted(found.group(1))),
            wording(
                    "(\\S+) is (?:not the node any more that was asked|another incarnation now)",
                    found -> found.group(1) + " has restarted or is no longer live"),
            wording(
                    "(\\S+) is (\\d+\\.\\d+) now",
                    found -> found.group(1) + " restarted as incarnation " + found.group(2)),
            wording("it is wanted (\\w+)", found -> "its requested state is " + found.group(1)),
            wording("it is not wanted any more", _ -> "the guest is no longer requested to run"),
            wording("nothing is decided at present", _ -> "the cluster is frozen or has no quorum"),
            wording(
                    "every node has beaten since or is fenced, and nothing from before can still run unseen",
                    _ -> "every node has sent a new heartbeat or is fenced, so no guest can be running unnoticed"));

    private PlainReason() {}

    /** The reason in plain words; unchanged if it has no other wording. */
    public static String of(String stored) {
        for (Wording wording : WORDINGS) {
            Matcher found = wording.stored().matcher(stored);
            if (found.matches()) {
                return wording.plain().apply(found);
            }
        }
        return stored;
    }

    private static Wording wording(String stored, Function<MatchResult, String> plain) {
        return new Wording(Pattern.compile(stored), plain);
    }

    /** Rounded down to a tenth, so that no more silence is claimed than was proven. */
    private static String seconds(String millis) {
        long tenths = Long.parseLong(millis) / 100;
        return tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10) + " s";
    }
}
