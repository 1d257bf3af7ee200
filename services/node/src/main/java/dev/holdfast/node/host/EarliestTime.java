package dev.holdfast.node.host;

import dev.holdfast.cluster.security.Authority;
import dev.holdfast.cluster.security.NodeSecrets;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.Optional;

/** A time that has certainly passed: that at which the cluster's authority was made. A clock that shows less is wrong. */
record EarliestTime(Instant time) {

    /** A cluster without access control knows of none. */
    static EarliestTime of(NodeSecrets secrets) {
        try {
            return new EarliestTime(Authority.certificates(secrets.authority()).stream()
                    .map(authority -> authority.getNotBefore().toInstant())
                    .min(Comparator.naturalOrder())
                    .orElse(Instant.MIN));
        } catch (IOException none) {
            return new EarliestTime(Instant.MIN);
        }
    }

    /** It does not name what the clock shows, so it stays the same from one report to the next. */
    Optional<String> problemAt(Instant now) {
        return now.isBefore(time)
                ? Optional.of("its clock is behind, earlier than the cluster's certificates of "
                        + LocalDate.ofInstant(time, ZoneOffset.UTC) + "; set it, and check the battery of its board")
                : Optional.empty();
    }
}
