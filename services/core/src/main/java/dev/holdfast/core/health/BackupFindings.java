package dev.holdfast.core.health;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupTimes;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.OffsiteCopy;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is not well with a guest's backups. All of it is a warning: no service is down.
 *
 * <p>Alerts are decided by these conditions and limits, and a replay compares them: see {@link ClusterHealth}.
 */
public final class BackupFindings {

    /** For so long a proof may be due without passing or failing. */
    private static final Duration LONG = Duration.ofHours(24);

    /** What can be wrong, the worst first. */
    public enum Problem {
        PROOF_FAILED,
        LATE,
        TARGET_UNREACHABLE,
        TARGET_FULL,
        /** For any other reason. */
        BACKUP_FAILED,
        /** The newest backup lacks files. */
        INCOMPLETE,
        DELETION_ALLOWED,
        LONG_NOT_PROVEN,
        /** The last run of the target's off-site copy went wrong. Of a target's guests, only the first has this and the next. */
        COPY_FAILED,
        COPY_LATE
    }

    private BackupFindings() {}

    /** The worst first; none for a guest that is not backed up. */
    public static List<Problem> problems(ClusterState state, GuestState guest) {
        if (guest.backups() == null || guest.spec().backup() == null || guest.removing()) {
            return List.of();
        }
        OffsiteCopy copy = copy(state, guest);
        return Stream.of(Problem.values())
                .filter(problem ->
                        has(problem, guest.backups(), copy, state.clock().now()))
                .toList();
    }

    static List<Finding> of(ClusterState state, GuestState guest) {
        return problems(state, guest).stream()
                .map(problem -> finding(problem, state, guest))
                .toList();
    }

    /** The newest news of the target's copy, for the first of its guests: one trouble gives one alert. */
    private static OffsiteCopy copy(ClusterState state, GuestState guest) {
        Predicate<GuestState> sharesTarget = other -> other.backups() != null
                && other.spec().backup() != null
                && !other.removing()
                && other.spec().backup().to().equals(guest.spec().backup().to());
        Collection<GuestState> all = state.guests().values();
        if (!state.hasRules(RulesVersion.V4)
                || all.stream()
                        .anyMatch(other -> other.name().compareTo(guest.name()) < 0 && sharesTarget.test(other))) {
            return null;
        }
        return Backups.newestCopy(all.stream().filter(sharesTarget).map(GuestState::backups))
                .orElse(null);
    }

    private static boolean has(Problem problem, Backups backups, OffsiteCopy copy, Duration now) {
        BackupTimes times = backups.times();
        return switch (problem) {
            case PROOF_FAILED ->
                failedProof(backups) != null
                        || backups.newest().filter(backups::hasFailedItsProof).isPresent();
            case LATE -> backups.late();
            case TARGET_UNREACHABLE, TARGET_FULL -> problem == ofFailure(backups.failure());
            case BACKUP_FAILED -> problem == ofFailure(backups.failure()) || times != null && times.rests(now);
            case INCOMPLETE -> backups.newest().filter(Backup::isIncomplete).isPresent();
            case DELETION_ALLOWED ->
                backups.target() != null && !backups.target().refusesDeletion();
            case LONG_NOT_PROVEN ->
                times != null
                        && times.unprovenSince() != null
                        && now.minus(times.unprovenSince()).compareTo(LONG) >= 0;
            case COPY_FAILED -> copy != null && copy.trouble() != null;
            case COPY_LATE -> copy != null && copy.wasLate();
        };
    }

    private static Proof failedProof(Backups backups) {
        return backups.unproven() != null && backups.unproven().verdict() == Proof.Verdict.FAILED
                ? backups.unproven()
                : null;
    }

    private static Problem ofFailure(BackupFailure failure) {
        return failure == null
                ? null
                : switch (failure.kind()) {
                    case UNREACHABLE -> Problem.TARGET_UNREACHABLE;
                    case FULL -> Problem.TARGET_FULL;
                    case NOT_SET_UP, WRONG_PASSWORD, NO_REPOSITORY, SOURCE, DAMAGED, OTHER -> Problem.BACKUP_FAILED;
                };
    }

    private static Finding finding(Problem problem, ClusterState state, GuestState guest) {
        String name = guest.name();
        Backups backups = guest.backups();
        BackupFailure failure = backups.failure();
        String target = guest.spec().backup().to();
        String check =
                "run 'backup target check " + target + "'" + (failure == null ? "" : " on node " + failure.node());
        String again = ", then 'backup now " + name + "'";
        return switch (problem) {
            case PROOF_FAILED ->
                warning(
                        name,
                        "has a backup that failed its test restore" + detail(failedProof(backups)),
                        "'backup proofs " + name + "' shows the receipts; fix the cause" + again + " and 'backup prove "
                                + name + "'");
            case LATE ->
                warning(
                        name,
                        "has had no backup for more than "
                                + DurationText.of(guest.spec().backup().every().multipliedBy(2)) + waiting(backups),
                        (backups.waiting() == null
                                        ? check
                                        : "'replicas " + name + "' shows its replicas; fix the cause")
                                + again);
            case TARGET_UNREACHABLE -> warning(name, "is not backed up: " + failure.reason(), check + again);
            case TARGET_FULL ->
                warning(
                        name,
                        "is not backed up: target " + target + " is full",
                        "run 'backup thin' at the target or give it more room" + again);
            case BACKUP_FAILED ->
                failure == null
                        ? warning(
                                name,
                                "is not backed up after an internal error",
                                "it is tried again within an hour; 'events --guest " + name + "' names the error")
                        : warning(
                                name,
                                "was not backed up by " + failure.node() + ": " + failure.reason(),
                                check + again);
            case INCOMPLETE ->
                warning(
                        name,
                        "has an incomplete backup: "
                                + backups.newest().orElseThrow().leftOut(),
                        "let the node read these files, or remove them" + again);
            case DELETION_ALLOWED ->
                warning(
                        name,
                        "has backups that any node can delete: target " + target + " does not refuse it",
                        "start the target's server with --append-only" + again);
            case LONG_NOT_PROVEN ->
                warning(
                        name,
                        "has had a test restore due for more than " + DurationText.of(LONG) + detail(backups.unproven())
                                + waiting(backups),
                        "fix the cause, then run 'backup prove " + name + "'; 'guest set " + name
                                + " backup.prove=none' turns proofs off");
            case COPY_FAILED ->
                ofCopy(guest, "has a problem: " + copy(state, guest).trouble());
            case COPY_LATE ->
                ofCopy(guest, "is older than " + DurationText.of(OffsiteCopy.LATE_AFTER) + ", or its lock has ended");
        };
    }

    private static Finding ofCopy(GuestState guest, String says) {
        return Finding.warning(
                Finding.Area.BACKUP,
                guest.name(),
                "The off-site copy of target " + guest.spec().backup().to() + " " + says,
                "at the target, read 'journalctl -u holdfast-backup-copy', fix the cause and start that unit; then run 'backup now "
                        + guest.name() + "' here");
    }

    private static String detail(Proof proof) {
        return proof == null ? "" : " (on " + proof.node() + ": " + proof.detail() + ")";
    }

    private static String waiting(Backups backups) {
        return backups.waiting() == null ? "" : ": " + backups.waiting();
    }

    private static Finding warning(String guest, String says, String advice) {
        return Finding.warning(Finding.Area.BACKUP, guest, "Guest " + guest + " " + says, advice);
    }
}
