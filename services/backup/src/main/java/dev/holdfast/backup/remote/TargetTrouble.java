package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.core.guest.DurationText;
import java.time.Duration;

/** One sentence and one remedy for each thing that can be wrong with a target, whether restic or a request of ours met it. */
public record TargetTrouble(Target target) {

    private static final String SET_AGAIN = "holdfast backup target set FILE";

    public BackupException refused() {
        return of(
                Kind.UNREACHABLE,
                "refuses connections at " + target.place() + ". Start the backup server there, or correct the address");
    }

    public BackupException unreachable(String detail) {
        return of(
                Kind.UNREACHABLE,
                "cannot be reached at " + target.place() + " (" + detail
                        + "). Check the address, the network and the backup server");
    }

    public BackupException loginRefused() {
        return of(
                Kind.UNREACHABLE,
                "refuses the login. Correct the user and password in its address, then run: " + SET_AGAIN);
    }

    public BackupException badCertificate() {
        return of(
                Kind.UNREACHABLE,
                "shows a certificate that is unknown, expired or made for another name than in " + target.place()
                        + ". Check it, name it as 'certificate' in the target's file, then run: " + SET_AGAIN);
    }

    public BackupException silent(Duration limit) {
        return of(
                Kind.UNREACHABLE,
                "did not answer for " + DurationText.of(limit) + ". Check the backup server and the network");
    }

    public BackupException full() {
        return of(Kind.FULL, "is full. Make room there, for example with: holdfast backup thin");
    }

    /** rclone answers 500 whatever kept it from writing. */
    public BackupException cannotStore() {
        return of(
                Kind.FULL,
                "cannot store data (HTTP 500), most likely because it is full. Check its disk and its log, and make room there,"
                        + " for example with: holdfast backup thin");
    }

    public BackupException forbidden() {
        return of(
                Kind.OTHER,
                "does not let this login delete or overwrite (HTTP 403). Remove backups at the target: holdfast backup thin");
    }

    public BackupException wrongPassword(String repository) {
        return of(
                Kind.WRONG_PASSWORD,
                "has backups that this password does not open (repository " + repository
                        + "). Put the password that they were made with into the target's file, then run: "
                        + SET_AGAIN);
    }

    public BackupException noRepository(String repository) {
        String anew = repository.equals(Catalogue.NAME)
                ? "If the target is new, run: " + SET_AGAIN
                : "If these backups are lost for good, run: holdfast backup target renew " + target + " " + repository;
        return of(
                Kind.NO_REPOSITORY,
                "has no repository " + repository + ". Check the address, and that its disk is mounted. " + anew);
    }

    public BackupException damaged(String repository, String detail) {
        return of(
                Kind.DAMAGED,
                "has damaged or missing data in repository " + repository + " (" + detail
                        + "). Try an older backup, and run 'restic check --read-data' on that repository at the target");
    }

    public BackupException locked(String repository) {
        return of(
                Kind.OTHER,
                "has repository " + repository + " locked for a backup or for thinning. Try again when that has ended;"
                        + " the lock of a killed run is removed after 30 minutes");
    }

    /** The text follows the target's name. */
    public BackupException of(Kind kind, String text) {
        return new BackupException(kind, "Target " + target + " " + text);
    }
}
