package dev.holdfast.backup.thin;

import dev.holdfast.core.backup.Proof.Verdict;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Which snapshots of one repository stay.
 *
 * <p>Whoever has a node's files can add snapshots with any time and any tags. So the rule uses only the time of arrival and the log,
 * and prefers the first backup of a period: one that is added later does not push it out.
 *
 * <p>The target's clock can be wrong too, and a copy of its folder can have lost the times. Where the log has another day for a backup,
 * the rule is also applied to the log's times, and what either keeps stays.
 */
public final class ThinningRule {

    /** Everything of this time stays. */
    public static final Duration RECENT = Duration.ofHours(24);

    /** Periods expire only while backups are made: for so long after the newest one that is not recent. */
    private static final Duration AGEING = RECENT.multipliedBy(2);

    /** Two backups a day are closer. */
    private static final Duration APART = Duration.ofHours(13);

    private final Known known;
    private final Instant now;
    private final Instant keepFrom;
    private final List<Arrival> backups;
    private final Map<String, RetentionDecision> fates = new LinkedHashMap<>();

    private ThinningRule(List<Arrival> arrivals, Known known, Instant now) {
        this.known = known;
        this.now = now;
        List<Arrival> sorted = arrivals.stream()
                .sorted(Comparator.comparing(Arrival::at).thenComparing(Arrival::id))
                .toList();
        sorted.forEach(each ->
                fates.put(each.id(), verdict(each) == null ? RetentionDecision.UNKNOWN : RetentionDecision.REMOVE));
        backups = sorted.stream().filter(each -> verdict(each) != null).toList();
        keepFrom = newest(backups, each -> !isRecent(each, now))
                .map(each -> each.at().plus(AGEING))
                .filter(now::isAfter)
                .orElse(now);
    }

    /** The fate of each snapshot by its id, oldest first. Days, weeks from Monday and months are those of UTC. */
    public static Map<String, RetentionDecision> fates(List<Arrival> arrivals, Known known, Instant now) {
        Map<String, RetentionDecision> fates = new ThinningRule(arrivals, known, now).fates;
        List<Arrival> byLog = arrivals.stream().map(each -> byLog(each, known)).toList();
        for (Known history : known.histories()) {
            for (List<Arrival> times : List.of(arrivals, byLog)) {
                Map<String, RetentionDecision> own = new ThinningRule(times, history, now).decide();
                own.keySet().retainAll(history.backups().keySet());
                own.forEach((id, fate) -> fates.replace(id, RetentionDecision.REMOVE, fate));
            }
        }
        return fates;
    }

    private static Arrival byLog(Arrival arrival, Known known) {
        Instant made = known.made().getOrDefault(arrival.id(), arrival.at());
        return Duration.between(made, arrival.at()).abs().compareTo(RECENT) > 0
                ? new Arrival(arrival.id(), made)
                : arrival;
    }

    /** A time that lies ahead is recent, too. */
    static boolean isRecent(Arrival arrival, Instant now) {
        return !arrival.at().isBefore(now.minus(RECENT));
    }

    private Map<String, RetentionDecision> decide() {
        newest(backups, this::isProven).ifPresent(it -> keep(it, RetentionDecision.NEWEST_PROVEN));
        newest(backups, any -> true).ifPresent(it -> keep(it, RetentionDecision.NEWEST));
        newest(backups, this::hasNotFailed).ifPresent(it -> keep(it, RetentionDecision.NEWEST));
        backups.stream().filter(it -> isRecent(it, now)).forEach(it -> keep(it, RetentionDecision.RECENT));
        keepOneOfEach(TemporalAdjusters.lastDayOfMonth(), known.keep().monthly(), RetentionDecision.MONTHLY);
        keepOneOfEach(
                TemporalAdjusters.nextOrSame(DayOfWeek.SUNDAY), known.keep().weekly(), RetentionDecision.WEEKLY);
        keepOneOfEach(day -> day, known.keep().daily(), RetentionDecision.DAILY);
        Set<String> alone = aloneInTheirNight();
        backups.stream()
                .filter(it -> alone.contains(it.id()) && hasNotFailed(it))
                .forEach(it -> keep(it, RetentionDecision.DAILY));
        backups.stream()
                .filter(it -> known.requested().contains(it.id()))
                .filter(it -> it.at().isAfter(keepFrom.minus(known.keep().daily())))
                .forEach(it -> keep(it, RetentionDecision.REQUESTED));
        return fates;
    }

    /**
     * Daylight saving or a wrong clock can shift the backups of two nights into one day of UTC. The log also knows the backups that
     * were removed, so thinning makes no more of these.
     */
    private Set<String> aloneInTheirNight() {
        return known.made().entrySet().stream()
                .filter(each -> !known.requested().contains(each.getKey()))
                .sorted(Map.Entry.comparingByValue())
                .gather(Gatherers.windowSliding(2))
                .filter(pair -> pair.getFirst()
                        .getValue()
                        .plus(APART)
                        .isBefore(pair.getLast().getValue()))
                .map(List::getLast)
                .filter(each ->
                        each.getValue().isAfter(keepFrom.minus(known.keep().daily())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** A period counts as a whole until its end is that long ago, so that its choice does not change while it expires. */
    private void keepOneOfEach(TemporalAdjuster lastDay, Duration within, RetentionDecision why) {
        if (within.isZero()) {
            return;
        }
        Map<Instant, List<Arrival>> byEnd = backups.stream()
                .collect(Collectors.groupingBy(it -> LocalDate.ofInstant(it.at(), ZoneOffset.UTC)
                        .with(lastDay)
                        .plusDays(1)
                        .atStartOfDay(ZoneOffset.UTC)
                        .toInstant()));
        byEnd.forEach((end, period) -> {
            if (end.isAfter(keepFrom.minus(within))) {
                keep(best(period), why);
            }
        });
    }

    private Arrival best(List<Arrival> period) {
        return newest(period, this::isProven)
                .or(() -> period.stream().filter(this::hasNotFailed).findFirst())
                .orElse(period.getFirst());
    }

    private static Optional<Arrival> newest(List<Arrival> oldestFirst, Predicate<Arrival> wanted) {
        return oldestFirst.reversed().stream().filter(wanted).findFirst();
    }

    private void keep(Arrival backup, RetentionDecision why) {
        fates.replace(backup.id(), RetentionDecision.REMOVE, why);
    }

    private boolean isProven(Arrival backup) {
        return verdict(backup) == Verdict.PROVEN;
    }

    private boolean hasNotFailed(Arrival backup) {
        return verdict(backup) != Verdict.FAILED;
    }

    private Verdict verdict(Arrival snapshot) {
        return known.backups().get(snapshot.id());
    }
}
