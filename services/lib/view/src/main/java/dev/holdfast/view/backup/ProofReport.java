package dev.holdfast.view.backup;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger.Entry;
import dev.holdfast.view.backup.BackupLedger.Filed;
import dev.holdfast.view.backup.BackupLedger.Filter;
import java.time.Duration;
import java.time.Instant;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Every proof of a period, with a summary for each guest. Its texts are masked.
 *
 * @param until not included; never later than {@code madeAt}
 * @param only the one guest that was asked for; null for all
 * @param without guests that have no backup in the period
 */
public record ProofReport(
        String cluster,
        String clusterId,
        Instant from,
        Instant until,
        Instant madeAt,
        String only,
        List<Guest> guests,
        List<String> without) {

    private static final int FIRST_YEAR = 2000;

    /**
     * The backups and proofs of one guest.
     *
     * @param proofs oldest first
     * @param gap the longest time without a proof that passed
     */
    public record Guest(String name, int backups, int failedBackups, List<Filed<Proof>> proofs, Gap gap) {

        public long count(Proof.Verdict verdict) {
            return proofs.stream()
                    .filter(filed -> filed.what().verdict() == verdict)
                    .count();
        }
    }

    /** A time without a proof that passed. */
    public record Gap(Instant from, Instant until) {

        public Duration length() {
            return Duration.between(from, until);
        }
    }

    /**
     * A year in UTC.
     *
     * @param guest null for all
     * @throws Failure if it is none, or has not begun
     */
    public static Filter year(String year, String guest, Instant now) {
        int present = now.atZone(ZoneOffset.UTC).getYear();
        int number = year.strip().matches("\\d{4}") ? Integer.parseInt(year.strip()) : 0;
        if (number < FIRST_YEAR || number > present) {
            throw Failure.badInput("year '" + year + "': must be a year from " + FIRST_YEAR + " to " + present);
        }
        return Filter.of(guest).between(begin(number), begin(number + 1));
    }

    private static Instant begin(int year) {
        return Year.of(year).atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC);
    }

    /**
     * @param state the present one; its guests are named even if the period says nothing of them
     * @param known secrets beside those that the ledger and the state give
     * @throws Failure if one guest is asked for that neither of them knows
     */
    public static ProofReport of(String cluster, BackupLedger ledger, ClusterState state, Secrets known, Instant now) {
        Instant until = earlier(ledger.filter().until(), now);
        Instant from = earlier(ledger.clusterBegan().orElse(ledger.filter().from()), until);
        Secrets secrets = ledger.secrets(known, state);
        SortedSet<String> names = new TreeSet<>(ledger.guests());
        names.addAll(ledger.declared());
        state.guests().keySet().stream().filter(ledger::covers).forEach(names::add);
        String only = ledger.filter().guests().stream().findFirst().orElse(null);
        if (only != null && names.isEmpty()) {
            throw Failure.badInput("no guest '" + only
                    + "' exists, or had a backup in that period. './holdfast status' lists the guests");
        }
        List<Guest> guests = ledger.guests().stream()
                .map(name -> guest(ledger, name, new Gap(from, until), secrets))
                .toList();
        return new ProofReport(
                cluster,
                state.settings() == null ? "" : state.settings().clusterId(),
                from,
                until,
                now,
                only,
                guests,
                names.stream().filter(name -> ledger.backups(name).isEmpty()).toList());
    }

    private static Guest guest(BackupLedger ledger, String name, Gap period, Secrets secrets) {
        List<Entry> backups = ledger.backups(name);
        List<Filed<Proof>> proofs = ledger.proofs(name).stream()
                .map(filed -> masked(filed, secrets))
                .toList();
        // Failures or proofs before it show that the guest needed a backup earlier.
        Optional<Instant> firstEver = backups.stream()
                .limit(1)
                .filter(entry -> entry.backup().first())
                .filter(entry -> Stream.concat(proofs.stream(), ledger.failures(name).stream())
                        .noneMatch(filed -> filed.decision() < entry.decision()))
                .map(entry -> entry.backup().at())
                .findFirst();
        Instant begin = firstEver.filter(period.from()::isBefore).orElse(period.from());
        Instant end = ledger.ended(name).orElse(period.until());
        return new Guest(name, backups.size(), ledger.failures(name).size(), proofs, longestGap(proofs, begin, end));
    }

    private static Gap longestGap(List<Filed<Proof>> proofs, Instant begin, Instant end) {
        Stream<Instant> passed = proofs.stream()
                .filter(filed -> filed.what().verdict() == Proof.Verdict.PROVEN)
                .map(Filed::at);
        Gap longest = new Gap(begin, begin);
        Instant last = begin;
        for (Instant next : Stream.concat(passed, Stream.of(end)).toList()) {
            Gap gap = new Gap(last, next);
            longest = gap.length().compareTo(longest.length()) > 0 ? gap : longest;
            last = next;
        }
        return longest;
    }

    private static Filed<Proof> masked(Filed<Proof> filed, Secrets secrets) {
        Proof proof = filed.what();
        return new Filed<>(
                filed.guest(),
                filed.decision(),
                filed.at(),
                new Proof(
                        proof.verdict(),
                        proof.backup(),
                        proof.target(),
                        proof.node(),
                        proof.dataAt(),
                        proof.at(),
                        proof.bytes(),
                        proof.restoreTook(),
                        proof.answerTook(),
                        PlainText.line(secrets.masked(proof.detail()))));
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    /** Of all guests. */
    public long count(Proof.Verdict verdict) {
        return guests.stream().mapToLong(guest -> guest.count(verdict)).sum();
    }

    /** {@code 2026-01-01 00:00 UTC to 2027-01-01 00:00 UTC}. */
    public String period() {
        return BackupText.time(from) + " to " + BackupText.time(until);
    }
}
