package dev.holdfast.node.metrics;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.state.GuestState;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** What the log says of backups, for each guest that has {@code backup:}. Ages are on this machine's wall clock. */
final class BackupMetrics {

    /**
     * One metric.
     *
     * @param value null if the guest has none
     */
    record Gauge(String name, String help, BiFunction<GuestState, Instant, Number> value) {

        Map<Tags, Number> of(Collection<GuestState> guests, Instant now) {
            Map<Tags, Number> values = new HashMap<>();
            for (GuestState guest : guests) {
                Number known = guest.spec() == null || guest.spec().backup() == null ? null : value.apply(guest, now);
                if (known != null) {
                    values.put(
                            Tags.of(
                                    "guest",
                                    guest.name(),
                                    "target",
                                    guest.spec().backup().to()),
                            known);
                }
            }
            return values;
        }
    }

    static final List<Gauge> ALL = List.of(
            gauge(
                    "age_seconds",
                    "Age of the data in the newest backup.",
                    (backups, now) -> backups.newest()
                            .map(newest -> seconds(newest.dataAt(), now))
                            .orElse(null)),
            gauge(
                    "added_bytes",
                    "Bytes that the newest backup added at the target.",
                    (backups, _) -> backups.newest().map(Backup::added).orElse(null)),
            gauge("late", "1 if no backup was made for twice the interval.", (backups, _) -> flag(backups.late())),
            gauge("failed", "1 if the last attempt made no backup.", (backups, _) -> flag(backups.failure() != null)),
            gauge(
                    "proof_age_seconds",
                    "Time since the newest proof that passed.",
                    (backups, now) -> backups.proven() == null
                            ? null
                            : seconds(backups.proven().at(), now)),
            gauge(
                    "proof_failed",
                    "1 if a proof failed and none has passed since.",
                    (backups, _) -> flag(
                            backups.unproven() != null && backups.unproven().verdict() == Proof.Verdict.FAILED)),
            gauge(
                    "target_free_bytes",
                    "Free space at the target, as it was known at the newest backup.",
                    (backups, _) ->
                            backups.target() == null ? null : backups.target().freeBytes()),
            gauge(
                    "target_allows_deletion",
                    "1 if the target let a node delete.",
                    (backups, _) -> backups.target() == null
                            ? null
                            : flag(!backups.target().refusesDeletion())),
            new Gauge(
                    "holdfast_backup_proof_interval_seconds",
                    "How often a proof is due.",
                    (guest, _) -> Optional.ofNullable(guest.spec().backup().prove())
                            .map(Duration::toSeconds)
                            .orElse(null)));

    private BackupMetrics() {}

    private static Gauge gauge(String name, String help, BiFunction<Backups, Instant, Number> value) {
        return new Gauge("holdfast_backup_" + name, help, (guest, now) -> value.apply(guest.backupsOrNone(), now));
    }

    private static Number seconds(Instant since, Instant now) {
        return Duration.between(since, now).toSeconds();
    }

    private static Number flag(boolean is) {
        return is ? 1 : 0;
    }
}
