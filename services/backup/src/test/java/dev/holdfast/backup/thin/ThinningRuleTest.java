package dev.holdfast.backup.thin;

import static dev.holdfast.core.backup.Proof.Verdict.FAILED;
import static dev.holdfast.core.backup.Proof.Verdict.NOT_PROVEN;
import static dev.holdfast.core.backup.Proof.Verdict.PROVEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.BackupKeep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A snapshot's id is the time of its arrival here. */
class ThinningRuleTest {

    private static final Instant NOW = Instant.parse("2025-12-31T12:00:00Z");
    private static final Instant NEW_YEAR = Instant.parse("2025-01-01T02:00:00Z");
    private static final BackupKeep NOTHING = BackupKeep.builder()
            .set(BackupKeep::daily, Duration.ZERO)
            .set(BackupKeep::weekly, Duration.ZERO)
            .set(BackupKeep::monthly, Duration.ZERO)
            .build();

    private final List<Arrival> arrivals = new ArrayList<>();
    private final Map<String, Verdict> log = new HashMap<>();
    private final Map<String, Instant> made = new HashMap<>();
    private final Set<String> requested = new HashSet<>();

    @Test
    void aYearOfDailyBackupsKeepsTheFirstOfEachMonthWeekAndDay() {
        year(Duration.ZERO, NOT_PROVEN);

        assertThat(kept(BackupKeep.DEFAULT, NOW))
                .extracting(id -> id.substring(5, 10))
                .containsExactly(
                        ("01-01 02-01 03-01 04-01 05-01 06-01 07-01 08-01 09-01 10-01 11-01 11-03 11-10 11-17 11-24 12-01 12-08 "
                                        + "12-15 12-17 12-18 12-19 12-20 12-21 12-22 12-23 12-24 12-25 12-26 12-27 12-28 12-29 12-30 12-31")
                                .split(" "));
    }

    @Test
    void theNewestProvenBackupStaysWhenAThousandNewerOnesWereAdded() {
        String proven = add("2023-05-05T02:00:00Z", PROVEN);
        for (int minute = 0; minute < 1_000; minute++) {
            add(Instant.parse("2025-12-20T00:00:00Z").plusSeconds(60L * minute), NOT_PROVEN);
        }

        assertThat(kept(BackupKeep.DEFAULT, NOW))
                .containsExactly(proven, "2025-12-20T00:00:00Z", "2025-12-20T16:39:00Z");
    }

    @Test
    void aFalseSnapshotAMinuteAfterEachBackupOfAYearPushesOutNone() {
        year(Duration.ZERO, NOT_PROVEN);
        List<String> good = kept(BackupKeep.DEFAULT, NOW);

        year(Duration.ofMinutes(1), null);
        year(Duration.ofMinutes(-1), null);

        assertThat(kept(BackupKeep.DEFAULT, NOW)).isEqualTo(good);
        assertThat(fates(BackupKeep.DEFAULT, NOW).values())
                .filteredOn(RetentionDecision.UNKNOWN::equals)
                .hasSize(730);
    }

    @Test
    void falseSnapshotsThatANodeAlsoReportedPushOutNone() {
        year(Duration.ZERO, NOT_PROVEN);
        List<String> good = kept(BackupKeep.DEFAULT, NOW);

        year(Duration.ofMinutes(1), NOT_PROVEN);

        assertThat(kept(BackupKeep.DEFAULT, NOW)).containsAll(good).hasSize(good.size() + 1);
    }

    @Test
    void aPeriodKeepsItsNewestProvenBackupElseTheFirstThatDidNotFailElseItsFirst() {
        add("2025-03-01T02:00:00Z", NOT_PROVEN);
        add("2025-03-08T02:00:00Z", PROVEN);
        String newestProven = add("2025-03-15T02:00:00Z", PROVEN);
        add("2025-03-22T02:00:00Z", NOT_PROVEN);
        add("2025-04-01T02:00:00Z", FAILED);
        String didNotFail = add("2025-04-02T02:00:00Z", NOT_PROVEN);
        add("2025-04-03T02:00:00Z", NOT_PROVEN);
        String first = add("2025-05-01T02:00:00Z", FAILED);
        add("2025-05-02T02:00:00Z", FAILED);
        String newest = add("2025-06-01T02:00:00Z", PROVEN);

        assertThat(kept(BackupKeep.DEFAULT, NOW)).containsExactly(newestProven, didNotFail, first, newest);
    }

    @Test
    void withoutAnyKeepTheNewestProvenTheNewestAndTheNewestThatDidNotFailStay() {
        add("2025-12-01T02:00:00Z", PROVEN);
        add("2025-12-02T02:00:00Z", PROVEN);
        add("2025-12-03T02:00:00Z", NOT_PROVEN);
        add("2025-12-04T02:00:00Z", NOT_PROVEN);
        add("2025-12-05T02:00:00Z", FAILED);
        add("2025-12-06T02:00:00Z", FAILED);

        assertThat(fates(NOTHING, NOW).values())
                .containsExactly(
                        RetentionDecision.REMOVE,
                        RetentionDecision.NEWEST_PROVEN,
                        RetentionDecision.REMOVE,
                        RetentionDecision.NEWEST,
                        RetentionDecision.REMOVE,
                        RetentionDecision.NEWEST);
    }

    @Test
    void aBackupThatAPersonAskedForStaysAsLongAsTheDailyOnes() {
        year(Duration.ZERO, NOT_PROVEN);
        String old = add("2025-12-16T15:00:00Z", NOT_PROVEN);
        String beforeAChange = add("2025-12-20T15:00:00Z", NOT_PROVEN);
        String unasked = add("2025-12-20T16:00:00Z", NOT_PROVEN);
        requested.addAll(List.of(old, beforeAChange));

        assertThat(fates(BackupKeep.DEFAULT, NOW))
                .containsEntry(old, RetentionDecision.REMOVE)
                .containsEntry(beforeAChange, RetentionDecision.REQUESTED)
                .containsEntry(unasked, RetentionDecision.REMOVE);
    }

    @Test
    void allOfTheLastDayStaysAndSoDoesWhatLiesAhead() {
        add("2025-12-30T11:59:59Z", NOT_PROVEN);
        add("2025-12-30T12:00:00Z", NOT_PROVEN);
        add("2025-12-31T11:00:00Z", FAILED);
        add("2026-06-01T00:00:00Z", NOT_PROVEN);
        add("2026-06-01T00:01:00Z", NOT_PROVEN);

        assertThat(fates(NOTHING, NOW).values())
                .containsExactly(
                        RetentionDecision.REMOVE,
                        RetentionDecision.RECENT,
                        RetentionDecision.RECENT,
                        RetentionDecision.RECENT,
                        RetentionDecision.NEWEST);
    }

    @Test
    void thinningEveryDayKeepsWhatOneThinningAtTheEndKeeps() {
        List<Arrival> all = new ArrayList<>();
        Instant now = NEW_YEAR;
        for (int day = 0; day < 500; day++) {
            add(NEW_YEAR.plus(Duration.ofDays(day)), day % 11 == 3 ? PROVEN : day % 5 == 0 ? FAILED : NOT_PROVEN);
            all.add(arrivals.getLast());
            now = arrivals.getLast().at().plusSeconds(3_600);
            List<String> kept = kept(BackupKeep.DEFAULT, now);
            arrivals.removeIf(each -> !kept.contains(each.id()));
        }
        List<String> asItGoes = kept(BackupKeep.DEFAULT, now);
        arrivals.clear();
        arrivals.addAll(all);

        assertThat(asItGoes).isEqualTo(kept(BackupKeep.DEFAULT, now));
        assertThat(asItGoes.getFirst()).startsWith("2025-05");
    }

    @Test
    void aClockThatJumpsYearsAheadExpiresNextToNothing() {
        year(Duration.ZERO, NOT_PROVEN);
        List<String> good = kept(BackupKeep.DEFAULT, NOW.plus(Duration.ofDays(2)));
        Instant wrong = Instant.parse("2036-02-07T12:00:00Z");
        assertThat(kept(BackupKeep.DEFAULT, wrong)).containsAll(good);

        for (int day = 1; day <= 2; day++) {
            made.put(add(wrong.minus(Duration.ofDays(4 - day)), NOT_PROVEN), NOW.plus(Duration.ofHours(day)));
        }
        assertThat(kept(BackupKeep.DEFAULT, wrong)).containsAll(good.subList(0, good.size() - 1));
    }

    @Test
    void aFolderThatWasCopiedWithoutItsTimesKeepsItsHistory() {
        year(Duration.ZERO, NOT_PROVEN);
        List<String> good = kept(BackupKeep.DEFAULT, NOW);

        arrivals.forEach(each -> made.put(each.id(), each.at()));
        arrivals.replaceAll(each -> new Arrival(each.id(), NOW.minus(Duration.ofHours(30))));

        assertThat(kept(BackupKeep.DEFAULT, NOW)).containsAll(good).hasSizeLessThan(good.size() + 3);
    }

    @Test
    void theNewestBackupStaysThoughItArrivedWhileTheClockWasBehind() {
        year(Duration.ZERO, NOT_PROVEN);
        String newest = add("2000-01-01T00:10:00Z", NOT_PROVEN);
        made.put(newest, NOW.minusSeconds(60));

        assertThat(kept(BackupKeep.DEFAULT, NOW)).contains(newest);
    }

    @Test
    void aNightlyBackupThatIsShiftedIntoTheDayBeforeStays() {
        List<String> nights = List.of(
                add("2025-12-26T00:30:00Z", NOT_PROVEN),
                add("2025-12-27T00:30:00Z", NOT_PROVEN),
                add("2025-12-27T23:30:00Z", PROVEN),
                add("2025-12-29T02:30:00Z", NOT_PROVEN),
                add("2025-12-29T19:30:00Z", NOT_PROVEN),
                add("2025-12-31T02:30:00Z", NOT_PROVEN));
        add("2025-12-26T06:30:00Z", NOT_PROVEN);
        requested.add(add("2025-12-29T12:00:00Z", NOT_PROVEN));
        arrivals.forEach(each -> made.put(each.id(), each.at()));

        assertThat(kept(BackupKeep.DEFAULT, NOW)).containsAll(nights).doesNotContain("2025-12-26T06:30:00Z");
    }

    @Test
    void falseTimesOnTheLogPushOutNone() {
        year(Duration.ZERO, NOT_PROVEN);
        List<String> good = kept(BackupKeep.DEFAULT, NOW);

        arrivals.forEach(each -> made.put(each.id(), Instant.EPOCH));

        assertThat(kept(BackupKeep.DEFAULT, NOW)).containsAll(good);
    }

    @Test
    void aRemovedGuestKeepsItsHistoryByItsOwnKeepWhateverItsSuccessorDoes() {
        year(Duration.ZERO, NOT_PROVEN);
        Instant later = NOW.plus(Duration.ofDays(800));
        List<String> alone = kept(BackupKeep.DEFAULT, later);
        Set<String> ofRemoved = Set.copyOf(log.keySet());
        String surplus = add(later.minus(Duration.ofDays(9)), NOT_PROVEN);
        add(later.minus(Duration.ofDays(2)), PROVEN);

        Map<String, RetentionDecision> fates = ThinningRule.fates(
                arrivals,
                new Known(
                        NOTHING,
                        log,
                        made,
                        requested,
                        Set.of(),
                        List.of(new Known.Removed(BackupKeep.DEFAULT, ofRemoved))),
                later);

        assertThat(fates).containsEntry(surplus, RetentionDecision.REMOVE);
        assertThat(ofRemoved)
                .filteredOn(id -> fates.get(id) != RetentionDecision.REMOVE)
                .containsExactlyInAnyOrderElementsOf(alone);
        assertThat(kept(NOTHING, later)).as("as one history").doesNotContainAnyElementsOf(ofRemoved);
    }

    @Test
    void anIntruderWhoShortensAKeepAndRemovesTheGuestDeletesNothing() {
        year(Duration.ZERO, NOT_PROVEN);

        Known known = new Known(
                BackupKeep.DEFAULT, log, made, requested, Set.of(), List.of(new Known.Removed(NOTHING, log.keySet())));

        assertThat(ThinningRule.fates(arrivals, known, NOW)).isEqualTo(fates(BackupKeep.DEFAULT, NOW));
    }

    @Test
    void incompleteBackupsPushOutNoCompleteOneEvenIfTheyAreProven() {
        String older = add("2024-05-04T02:00:00Z", NOT_PROVEN);
        String complete = add("2024-05-05T02:00:00Z", NOT_PROVEN);
        year(Duration.ZERO, PROVEN);
        Set<String> incomplete = new HashSet<>(log.keySet());
        incomplete.removeAll(Set.of(older, complete));

        assertThat(ThinningRule.fates(arrivals, new Known(NOTHING, log, made, requested, incomplete, List.of()), NOW))
                .containsEntry(older, RetentionDecision.REMOVE)
                .containsEntry(complete, RetentionDecision.NEWEST)
                .containsEntry("2025-06-01T02:00:00Z", RetentionDecision.REMOVE);
    }

    private void year(Duration shift, Verdict verdict) {
        for (int day = 0; day < 365; day++) {
            add(NEW_YEAR.plus(Duration.ofDays(day)).plus(shift), verdict);
        }
    }

    private String add(String at, Verdict verdict) {
        return add(Instant.parse(at), verdict);
    }

    /** The log does not know a snapshot without a verdict. */
    private String add(Instant at, Verdict verdict) {
        arrivals.add(new Arrival(at.toString(), at));
        if (verdict != null) {
            log.put(at.toString(), verdict);
        }
        return at.toString();
    }

    private Map<String, RetentionDecision> fates(BackupKeep keep, Instant now) {
        return ThinningRule.fates(arrivals, new Known(keep, log, made, requested), now);
    }

    private List<String> kept(BackupKeep keep, Instant now) {
        return fates(keep, now).entrySet().stream()
                .filter(each ->
                        each.getValue() != RetentionDecision.REMOVE && each.getValue() != RetentionDecision.UNKNOWN)
                .map(Map.Entry::getKey)
                .toList();
    }
}
