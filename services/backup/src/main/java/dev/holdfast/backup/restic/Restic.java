package dev.holdfast.backup.restic;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.core.backup.BackupFailure.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** Makes calls on one repository, and deals with locks: those in its way, and those that its own ended runs leave. */
final class Restic {

    private static final Call UNLOCK = Call.of(List.of("unlock"), OutputStream.nullOutputStream());

    private final Target target;
    private final String repository;
    private final WorkFolder work;

    Restic(Target target, String repository, WorkFolder work) {
        this.target = target;
        this.repository = repository;
        this.work = work;
    }

    /** Returns the remarks of a run that succeeded. */
    List<String> call(Call call) throws BackupException, InterruptedException {
        Run.Ending ending = run(call);
        if (diagnosis(call, ending).isLocked()) {
            run(UNLOCK);
            // A stream cannot be read twice. The next call finds the stale lock gone.
            ending = call.feed() == null ? run(call) : ending;
        }
        Optional<BackupException> trouble = diagnosis(call, ending).trouble();
        if (trouble.isPresent()) {
            throw trouble.get();
        }
        return ending.shown();
    }

    private Run.Ending run(Call call) throws BackupException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            return runAndUnlock(new Launcher(target, repository, work), call);
        } catch (IOException failed) {
            throw new BackupException(
                    Kind.OTHER,
                    "'restic " + call.command() + "' failed on this host ("
                            + target.scrubbed(String.valueOf(failed.getMessage()))
                            + "). Check the room and the rights there, and in " + work.root());
        }
    }

    private Run.Ending runAndUnlock(Launcher launcher, Call call) throws IOException, InterruptedException {
        boolean mayLeaveLock = call.locks();
        boolean isInterrupted = false;
        try {
            List<String> arguments =
                    call.allArguments(() -> work.cache(target + "." + repository, WorkFolder.MOST_CACHE_BYTES));
            Run.Ending ending = new Run(launcher.start(arguments, call.directory()), call, target).await();
            // Unless a signal ended it, restic has removed its lock or could not.
            mayLeaveLock &= ending.verdict() != Watch.Verdict.WORKING || ending.code() > 128;
            return ending;
        } catch (InterruptedException stopped) {
            isInterrupted = true;
            throw stopped;
        } finally {
            if (mayLeaveLock) {
                Thread unlocking =
                        Thread.ofPlatform().daemon().name("restic-unlock").start(() -> unlockAndClean(launcher));
                if (!isInterrupted) {
                    unlocking.join();
                }
            } else {
                launcher.clean();
            }
        }
    }

    /** Removes only locks whose process on this machine is gone, and those that nobody has refreshed for 30 minutes. */
    private void unlockAndClean(Launcher launcher) {
        try {
            Process process = launcher.start(List.of("unlock", "--no-cache", "--quiet"), null);
            try {
                process.waitFor(target.options().grace().dividedBy(2));
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException | InterruptedException notNow) {
            // The lock goes stale, and the next call that meets it removes it.
        } finally {
            launcher.clean();
        }
    }

    private Diagnosis diagnosis(Call call, Run.Ending ending) {
        return new Diagnosis(target, repository, call.command(), ending);
    }
}
