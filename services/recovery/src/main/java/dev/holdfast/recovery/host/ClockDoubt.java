package dev.holdfast.recovery.host;

import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.messaging.security.ClockJump;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/** Why this host's wall clock may be wrong, by the node's certificates. */
final class ClockDoubt {
    private final Instant certificatesBegin;
    private final Path jumpFile;

    ClockDoubt(NodeSecrets secrets) {
        this.certificatesBegin = secrets.validFrom();
        this.jumpFile = ClockJump.beside(secrets.authority());
    }

    /** It does not name what the clock shows, so it stays the same from one report to the next. */
    Optional<String> at(Instant now) {
        if (now.isBefore(certificatesBegin)) {
            return Optional.of(
                    "%s is behind, earlier than the cluster's certificates of %s; set it, and check the battery of its board"
                            .formatted(HostFacts.ITS_CLOCK, day(certificatesBegin)));
        }
        return ClockJump.recent(jumpFile, now)
                .map(jump -> "%s has jumped from %s to %s; set it, or if that date is right, delete %s"
                        .formatted(HostFacts.ITS_CLOCK, day(jump.from()), day(jump.to()), jumpFile));
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }
}
