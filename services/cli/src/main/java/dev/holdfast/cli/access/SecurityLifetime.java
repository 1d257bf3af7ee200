package dev.holdfast.cli.access;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Sets how long the nodes' certificates last. */
@Command(
        name = "lifetime",
        description = {
            "Set the lifetime of the certificates that nodes issue for themselves.",
            "Nodes renew their certificates after half of the lifetime.",
        },
        footer = "  ./holdfast security lifetime 90d")
final class SecurityLifetime extends AccessVerb {

    private static final Duration SHORTEST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(7300);
    private static final Pattern DAYS = Pattern.compile("(\\d{1,9}) ?d");

    @Parameters(paramLabel = "DURATION",
            description = "From 1m to 7300d; initially 730d. Choose far more than the clocks of the hosts can differ.")
    private String typed;

    @Override
    void change(AccessLog log) {
        String text = typed.strip().toLowerCase(Locale.ROOT);
        Matcher days = DAYS.matcher(text);
        Duration lifetime = (days.matches() ? Optional.of(Duration.ofDays(Long.parseLong(days.group(1)))) : DurationText.parse(text))
                .filter(asked -> asked.compareTo(SHORTEST) >= 0 && asked.compareTo(LONGEST) <= 0)
                .orElseThrow(() -> Failure.badInput("DURATION '" + typed + "': must be from 1m to 7300d, for example 12h or 90d"));
        log.change("certificates last " + text, list -> list.withLifetime(lifetime));
        screen().result("Node certificates now last " + text + ".", Fields.of("seconds", lifetime.toSeconds()));
    }
}
