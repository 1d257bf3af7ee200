package dev.holdfast.backup.proof;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.archive.BackupSource;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.Passwords;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** One proof, from the choice of a backup to the removal of its copy. One thread at a time works on it. */
final class Attempt {

    private static final int LONGEST_DETAIL = 1500;

    private final BackupSource source;
    private final Workspace workspace;
    private final Prover.Host host;
    private final Settings settings;
    private final Progress progress;

    private String id;
    private Archive.Contents contents;
    private Duration restoreTook;
    /** Null if it was interrupted. */
    private Outcome outcome;

    private String leftOver = "";

    Attempt(BackupSource source, Workspace workspace, Prover.Host host, Settings settings, Progress progress) {
        this.source = source;
        this.workspace = workspace;
        this.host = host;
        this.settings = settings;
        this.progress = progress;
    }

    void run(GuestSpec present, String backup, boolean older) {
        try {
            Outcome found = judge(present, backup, older);
            // An interrupt also comes as a closed file or a restic that was ended.
            outcome = Thread.interrupted() && found.verdict() != Verdict.PROVEN ? null : found;
        } catch (InterruptedException ended) {
            outcome = null;
        }
    }

    /** @param whyEnded the reason if it was interrupted, or never began */
    Proof receipt(String target, String whyEnded) {
        Outcome end = outcome == null ? Outcome.notProven(whyEnded) : outcome;
        String detail = Passwords.masked(end.detail());
        return new Proof(
                end.verdict(),
                id,
                target,
                host.node(),
                contents == null ? null : contents.dataAt(),
                Instant.now(),
                restoreTook == null ? 0 : contents.bytes(),
                restoreTook,
                end.answerTook(),
                detail.substring(0, Math.min(detail.length(), LONGEST_DETAIL)) + leftOver);
    }

    private Outcome judge(GuestSpec present, String backup, boolean older) throws InterruptedException {
        try {
            SandboxCommand.requireTools(settings);
            progress.at("choosing a backup", 0, 0);
            id = choose(source.list(), backup, older);
            contents = source.open(id);
            Trial trial = new Trial(workspace, host, settings, contents.spec(), present);
            restoreWithRetry();
            return trial.run(progress);
        } catch (BackupException failed) {
            return ofTarget(failed);
        } catch (NotProven reason) {
            return Outcome.notProven(reason.getMessage());
        } catch (InvalidGuestSpec unfit) {
            return Outcome.notProven("the copy cannot start on this node: " + unfit.getMessage());
        } catch (IOException | RuntimeException failed) {
            return Outcome.notProven("this node could not prepare the copy: "
                    + (failed.getClass() == IOException.class ? failed.getMessage() : failed));
        }
    }

    private static String choose(List<Archive.Listed> all, String backup, boolean older) throws NotProven {
        List<Archive.Listed> named = all.stream()
                .filter(each -> backup == null || each.id().startsWith(backup))
                .toList();
        if (named.isEmpty()) {
            throw gone();
        }
        if (backup != null && named.size() > 1) {
            throw new NotProven(named.size() + " backups begin with " + backup + ": give more digits");
        }
        int index = all.indexOf(named.getLast());
        return all.get(older && index > 0 ? ThreadLocalRandom.current().nextInt(index) : index)
                .id();
    }

    private static NotProven gone() {
        return new NotProven(
                "the target does not have that backup, perhaps it was thinned out: choose one of 'holdfast backup list'");
    }

    /** Thinning out moves data that is kept, too: a restore at that moment misses it, and the next one finds it. */
    private void restoreWithRetry() throws IOException, NotProven, BackupException, InterruptedException {
        try {
            restore();
        } catch (BackupException failed) {
            if (failed.kind() != BackupFailure.Kind.DAMAGED) {
                throw failed;
            }
            restore();
        }
    }

    private void restore() throws IOException, NotProven, BackupException, InterruptedException {
        workspace.create();
        long free = workspace.freeBytes();
        if (contents.room() > free - settings.reserveBytes()) {
            throw new NotProven("the copy needs %s and a reserve of %s in %s, where %s are free: make room there"
                    .formatted(
                            Trial.size(contents.room()),
                            Trial.size(settings.reserveBytes()),
                            workspace.folder().getParent(),
                            Trial.size(free)));
        }
        long begun = System.nanoTime();
        source.restore(contents, workspace.volume(), progress);
        restoreTook = Duration.ofNanos(System.nanoTime() - begun);
    }

    private Outcome ofTarget(BackupException failed) throws InterruptedException {
        if (failed.kind() != BackupFailure.Kind.DAMAGED) {
            return Outcome.notProven("the backup could not be restored: " + failed.getMessage());
        }
        return wasThinnedOut()
                ? Outcome.notProven(gone().getMessage())
                : Outcome.failed("The backup is damaged: " + failed.getMessage());
    }

    /** Data that was removed during the restore looks like damage. */
    private boolean wasThinnedOut() throws InterruptedException {
        try {
            return id != null
                    && source.list().stream().noneMatch(each -> each.id().equals(id));
        } catch (BackupException unknown) {
            return false;
        }
    }

    void cleanUp() {
        try {
            progress.at("removing the copy", 0, 0);
            workspace.sweep();
        } catch (IOException failed) {
            leftOver = " The copy was not removed: " + failed.getMessage();
        }
    }
}
