package dev.holdfast.view.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.OffsiteCopy;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The space that is left at a target, and how long it lasts if all its guests go on as in their recent backups.
 *
 * @param reached whether a node has made a backup there
 * @param free bytes; null if the target notes none, and so is {@code freeAt}
 * @param weekly bytes that are added in a week; null until a guest has a backup after its first
 * @param uncounted guests that have no backup after their first yet
 * @param copy null if the target notes no off-site copy
 */
public record TargetRoom(
        String target,
        boolean reached,
        Long free,
        Instant freeAt,
        Long weekly,
        int uncounted,
        OffsiteCopy copy,
        Instant now) {

    /** What to do if a target notes no free space. */
    public static final String REMEDY = "run './holdfast backup space' at the target, every hour";

    private static final double WEEK_MILLIS = Duration.ofDays(7).toMillis();
    private static final int TEN_YEARS_IN_WEEKS = 522;

    /** By the name of the target. */
    public static List<TargetRoom> of(List<GuestBackups> guests) {
        return guests.stream()
                .collect(Collectors.groupingBy(guest -> guest.policy().to(), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(target -> of(target.getKey(), target.getValue()))
                .toList();
    }

    private static TargetRoom of(String target, List<GuestBackups> guests) {
        List<TargetFacts> facts = guests.stream()
                .map(guest -> guest.backups().target())
                .filter(Objects::nonNull)
                .toList();
        Optional<TargetFacts> newest = Stream.concat(
                        facts.stream(), guests.stream().flatMap(TargetRoom::foundFull))
                .filter(each -> each.freeBytes() != null && each.freeAt() != null)
                .max(Comparator.comparing(TargetFacts::freeAt));
        List<Double> rates =
                guests.stream().flatMap(guest -> weekly(guest).stream()).toList();
        Long weekly = rates.isEmpty()
                ? null
                : Math.round(rates.stream().mapToDouble(rate -> rate).sum());
        return new TargetRoom(
                target,
                !facts.isEmpty(),
                newest.map(TargetFacts::freeBytes).orElse(null),
                newest.map(TargetFacts::freeAt).orElse(null),
                weekly,
                guests.size() - rates.size(),
                Backups.newestCopy(guests.stream().map(GuestBackups::backups)).orElse(null),
                guests.getFirst().now());
    }

    /** A backup that found the target full outdates what was noted before it. */
    private static Stream<TargetFacts> foundFull(GuestBackups guest) {
        return Stream.ofNullable(guest.backups().failure())
                .filter(failure -> failure.kind() == BackupFailure.Kind.FULL)
                .map(failure -> new TargetFacts(true, 0L, failure.at()));
    }

    /** What was added after the oldest recent backup, over the time since. Two backups by hand within a minute are no trend. */
    private static Optional<Double> weekly(GuestBackups guest) {
        List<Backup> recent = guest.backups().recent();
        List<Backup> later =
                recent.stream().skip(1).filter(backup -> !backup.first()).toList();
        if (later.isEmpty()) {
            return Optional.empty();
        }
        long millis = Math.max(
                guest.policy().every().toMillis(),
                Duration.between(recent.getFirst().at(), recent.getLast().at()).toMillis());
        return Optional.of(later.stream().mapToDouble(Backup::added).sum() * WEEK_MILLIS / millis);
    }

    /** Whole weeks from now: the time since the space was noted is taken off. Null if it is not known, or nothing is added. */
    public Long weeks() {
        if (free == null || weekly == null || weekly <= 0) {
            return null;
        }
        double passed = Math.max(0, Duration.between(freeAt, now).toMillis()) / WEEK_MILLIS;
        return (long) Math.max(0, (double) free / weekly - passed);
    }

    /** Whether {@link #REMEDY} is called for. */
    public boolean notesNoSpace() {
        return reached && free == null;
    }

    /** {@code 412 GiB free, noted 2 h ago}. */
    public String space() {
        if (free == null) {
            return reached ? "space left unknown" : "space left unknown until the first backup";
        }
        return Size.of(free) + " free, noted " + BackupText.age(freeAt, now) + " ago";
    }

    /** Whole sentences on how long the space lasts; empty if nothing is known. */
    public String forecast() {
        if (weekly == null) {
            return free == null ? "" : "How long it lasts is unknown until the second backup.";
        }
        String growth =
                weekly <= 0 ? "The recent backups added nothing." : "Backups add " + Size.of(weekly) + " a week.";
        if (weeks() != null) {
            growth = "It lasts " + lasts(weeks()) + " at " + Size.of(weekly) + " a week. Thinning is not counted.";
        }
        return growth
                + (uncounted == 0
                        ? ""
                        : " Left out: " + BackupText.count(uncounted, "guest") + " without a second backup.");
    }

    private static String lasts(long weeks) {
        if (weeks > TEN_YEARS_IN_WEEKS) {
            return "more than 10 years";
        }
        return weeks == 0 ? "less than a week" : "about " + BackupText.count(weeks, "week");
    }

    /** All of it. */
    public String sentence() {
        return ("Target " + target + ": " + space() + ". " + forecast()).strip()
                + (notesNoSpace() ? " To do: " + REMEDY + "." : "")
                + (copy == null ? "" : " " + offsite());
    }

    /** Whole sentences on the off-site copy; empty if there is none. Nodes read the target's note only when they back up. */
    public String offsite() {
        return copy == null
                ? ""
                : BackupText.offsite(copy, now) + " A node read this " + BackupText.age(copy.seenAt(), now) + " ago.";
    }

    Fields fields() {
        return Fields.of("target", target)
                .and("freeBytes", free)
                .and("freeAt", freeAt)
                .and("addedBytesPerWeek", weekly)
                .and("weeksLeft", weeks())
                .and("uncountedGuests", uncounted)
                .and("copy", copy == null ? null : BackupText.fields(copy));
    }
}
