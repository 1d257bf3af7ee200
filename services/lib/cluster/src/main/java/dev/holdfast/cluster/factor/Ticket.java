package dev.holdfast.cluster.factor;

import dev.holdfast.messaging.security.Person;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shows that a person gave a right code. Any voter can check it alone. A new password or factor ends it. */
public final class Ticket {

    public static final Duration LIFETIME = Duration.ofHours(8);

    /** By so much the clock of one voter may be behind that of another. */
    private static final Duration SKEW = Duration.ofMinutes(10);

    private static final Pattern FORM = Pattern.compile("([0-9]{1,12})\\.[0-9a-f]{64}");

    private Ticket() {}

    public static String issue(FactorKey key, Person person, Instant at) {
        long second = at.getEpochSecond();
        return second + "." + HexFormat.of().formatHex(key.sign("ticket " + second + " " + person.passwordHash()));
    }

    /** Whether it could be one. */
    public static boolean isWellFormed(String text) {
        return FORM.matcher(text).matches();
    }

    /** When it was issued; empty unless for this factor and password. */
    public static Optional<Instant> issuedAt(String ticket, FactorKey key, Person person) {
        return Optional.of(FORM.matcher(ticket))
                .filter(Matcher::matches)
                .map(parts -> Instant.ofEpochSecond(Long.parseLong(parts.group(1))))
                .filter(at -> FactorKey.isSame(issue(key, person, at), ticket));
    }

    public static boolean lasts(Instant issuedAt, Instant now) {
        return now.isAfter(issuedAt.minus(SKEW)) && now.isBefore(issuedAt.plus(LIFETIME));
    }
}
