package dev.holdfast.backup.restic;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetStore;
import dev.holdfast.core.backup.BackupFailure.Kind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Removes the locks that are not exclusive. restic cannot tell that a process on another host is dead, and would honour its lock for 30
 * minutes.
 */
final class SharedLocks {

    /** Each costs a run of restic. */
    private static final int MOST_LOCKS = 20;

    private static final int MOST_LINE_BYTES = 100;
    private static final Duration BRIEF = Duration.ofSeconds(20);

    private SharedLocks() {}

    /** It starts no restic if there is no lock. A lock that cannot be read or deleted stays, and holds up no backup. */
    static void remove(Target target, String repository, WorkFolder work) throws BackupException, InterruptedException {
        TargetStore store = TargetStore.of(target);
        // restic would ask again and again for a lock that is gone meanwhile.
        Duration silence = Collections.min(List.of(BRIEF, target.options().silence()));
        Restic restic = new Restic(
                target.with(target.options().withLimits(silence, Duration.ZERO, Duration.ZERO)), repository, work);
        for (String id : store.ids(repository, "locks", TargetStore.IS_ID, MOST_LOCKS)) {
            try {
                if (isShared(restic, id)) {
                    store.deleteLock(repository, id);
                }
            } catch (BackupException stays) {
                if (stays.kind() == Kind.UNREACHABLE) {
                    return;
                }
            }
        }
    }

    /** restic prints each field of the lock on a line of its own. */
    private static boolean isShared(Restic restic, String id) throws BackupException, InterruptedException {
        AtomicBoolean shared = new AtomicBoolean();
        Lines lines = new Lines(
                MOST_LINE_BYTES, line -> shared.compareAndSet(false, line.matches("\\s*\"exclusive\": false,?")));
        restic.call(Call.of(List.of("cat", "lock", id), lines));
        return shared.get();
    }
}
