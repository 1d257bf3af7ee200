package dev.holdfast.messaging.security;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The account of a program. It is known by a certificate, reads the feed, and writes only its own topic of requests.
 *
 * @param id random, so that the certificates of a removed account do not count for a later one of that name
 * @param guests patterns of the guests that it may change; a star stands for any characters
 * @param expires ISO 8601
 */
@NullMarked
public record Program(String id, Role role, List<String> guests, String expires) {
    /** Begins the name by which the brokers know a program. No person's or service's name has a dot. */
    public static final String PRINCIPAL_PREFIX = "program.";

    /** The pattern of a program that may change every guest, and the nodes too. */
    public static final String ALL_GUESTS = "*";

    public Program {
        guests = List.copyOf(guests);
    }

    /** The common name of its certificates. */
    public String principal(String name) {
        return PRINCIPAL_PREFIX + name + "." + id;
    }

    public boolean covers(String guest) {
        return guests.stream().anyMatch(pattern -> guest.matches(pattern.replace("*", ".*")));
    }

    public boolean isExpiredAt(Instant now) {
        return !now.isBefore(Instant.parse(expires));
    }

    public Program withRole(Role next) {
        return new Program(id, next, guests, expires);
    }
}
