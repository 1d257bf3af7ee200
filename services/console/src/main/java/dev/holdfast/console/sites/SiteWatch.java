package dev.holdfast.console.sites;

import dev.holdfast.console.live.Reading;
import dev.holdfast.view.read.BeatTail;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;

/** Keeps what one site said last, and judges how old that is. Times in nanoseconds are of the monotonic clock. */
final class SiteWatch {

    private static final Duration NOT_REACHED_AFTER = Duration.ofSeconds(5);
    private static final Duration STARTS_WITHIN = Duration.ofSeconds(30);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter DAY_AND_TIME = DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("EEE HH:mm", Locale.ENGLISH);

    private final int number;
    private final Site site;
    private final long begun;
    private Summary newest = Summary.unknown(Reading.STARTING);
    private long newestAt;
    /** The last summary of a log that moved; else the one of a log that already stood still; else null. */
    private Summary last;

    private boolean wasReached;
    /** When the newest known heartbeat was written; null if that is not known. */
    private Long heardAt;

    SiteWatch(int number, Site site, long now) {
        this.number = number;
        this.site = site;
        this.begun = now;
        this.newestAt = now;
    }

    /** @param askedAt when the summary was asked for: it is no older, however late it is read */
    synchronized void take(Summary summary, long askedAt) {
        if (last != null
                && !summary.clusterId().isEmpty()
                && !summary.clusterId().equals(last.clusterId())) {
            last = null;
            wasReached = false;
            heardAt = null;
        }
        newest = summary;
        newestAt = askedAt;
        if (summary.facts() == null) {
            return;
        }
        boolean moves = summary.age() != null && summary.age().compareTo(BeatTail.WATCHED) < 0;
        if (moves || !wasReached) {
            last = summary;
            heardAt = summary.age() == null ? null : askedAt - summary.age().toNanos();
        }
        wasReached |= moves;
    }

    /** @param wall the console's clock, in its time zone */
    synchronized SiteRow row(long now, ZonedDateTime wall) {
        if (site.isBroken()) {
            return row(newest, SiteState.BROKEN, "", "", null, wall).broken(site.problem());
        }
        Duration unanswered = Duration.ofNanos(now - newestAt);
        if (newest.problem().isEmpty()
                && newest.age() != null
                && newest.age().plus(unanswered).compareTo(NOT_REACHED_AFTER) < 0) {
            return row(
                    newest,
                    newest.facts().state(),
                    newest.facts().sentence(),
                    "",
                    newest.age().plus(unanswered),
                    wall);
        }
        Duration watched = Duration.ofNanos(now - begun);
        if (last == null && newest.problem().equals(Reading.STARTING) && watched.compareTo(STARTS_WITHIN) < 0) {
            return row(newest, SiteState.STARTING, Reading.STARTING, "", null, wall);
        }
        Duration age = heardAt == null ? null : Duration.ofNanos(now - heardAt);
        ZonedDateTime since = wall.minus(Objects.requireNonNullElse(age, watched));
        String when = since.format(since.toLocalDate().equals(wall.toLocalDate()) ? TIME : DAY_AND_TIME);
        return row(
                Objects.requireNonNullElse(last, newest),
                SiteState.NOT_REACHED,
                "Not reached since " + when + ".",
                reason(unanswered),
                age,
                wall);
    }

    private String reason(Duration unanswered) {
        if (unanswered.compareTo(NOT_REACHED_AFTER) >= 0) {
            return "The process that reads this site does not answer.";
        }
        return newest.problem().isEmpty() ? "No new data arrives." : newest.problem();
    }

    private SiteRow row(
            Summary shown, SiteState state, String status, String reason, Duration age, ZonedDateTime wall) {
        ZoneId zone = Objects.requireNonNullElse(site.zone(), wall.getZone());
        return new SiteRow(
                number,
                site.label(),
                Objects.toString(site.console(), null),
                shown.name(),
                shown.clusterId(),
                state,
                status,
                reason,
                shown.facts(),
                age,
                wall.withZoneSameInstant(zone).format(LOCAL));
    }
}
