package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.backup.restic.ResticSnapshot;
import dev.holdfast.core.backup.BackupFailure.Kind;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The repository {@code _holdfast} of a target, which names the guests that have a repository there: one snapshot for each, with the
 * guest as its host.
 *
 * <p>A guest's repository begins as a copy of the catalogue's keys and configuration. {@code restic init} would draw a new master key each
 * time, and two of those in one repository, from two nodes or from a killed run, lock everybody out. A copy can be repeated.
 */
public final class Catalogue {

    public static final String NAME = "_holdfast";

    private static final String TAG = "guest";
    private static final Pattern GUEST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
    /** restic tries no more keys than these. */
    private static final int MOST_KEYS = 20;

    private final Target target;
    private final Path work;
    private final Repository repository;

    /** The work folder is as for {@link Repository}. */
    public Catalogue(Target target, Path work) {
        this.target = target;
        this.work = work;
        this.repository = new Repository(target, NAME, work);
    }

    /**
     * Makes it unless it is there. Only a person's command calls this.
     *
     * @return whether it was made
     * @throws BackupException also if it is there and the password does not open it
     */
    public boolean create() throws BackupException, InterruptedException {
        TargetStore store = TargetStore.of(target);
        if (exists(store, NAME)) {
            repository.snapshots();
            return false;
        }
        if (!store.ids(NAME, "keys", _ -> true, 1).isEmpty()) {
            throw new TargetTrouble(target)
                    .of(
                            Kind.DAMAGED,
                            "has only a part of " + NAME
                                    + ". Move that folder away at the target, then repeat the command");
        }
        repository.init();
        return true;
    }

    /** Whether the target has one, whatever its password. */
    public boolean exists() throws BackupException, InterruptedException {
        TargetStore store = TargetStore.of(target);
        return exists(store, NAME);
    }

    /** In alphabetical order. */
    public List<String> guests() throws BackupException, InterruptedException {
        return repository.snapshots().stream()
                .filter(snapshot -> snapshot.tags().contains(TAG))
                .map(ResticSnapshot::host)
                .filter(GUEST.asMatchPredicate())
                .distinct()
                .sorted()
                .toList();
    }

    /** Makes the guest's repository and names it here, unless it is named here already: a lost one is never made anew. */
    public void admit(String guest) throws BackupException, InterruptedException {
        if (!repository.hasSnapshot(guest, TAG)) {
            make(guest);
            byte[] text = (guest + "\n").getBytes(StandardCharsets.UTF_8);
            repository.backupStream(
                    TAG, List.of("--host", guest, "--tag", TAG), text.length, out -> out.write(text), Progress.NONE);
        }
    }

    /**
     * Makes an empty repository in place of a lost one. Only a person's command calls this.
     *
     * @return false if the repository is there; it is left as it is
     */
    public boolean renew(String guest) throws BackupException, InterruptedException {
        if (!guests().contains(guest)) {
            throw new TargetTrouble(target)
                    .of(
                            Kind.NO_REPOSITORY,
                            "never had backups of " + guest + ". A guest's first backup makes its repository");
        }
        return make(guest);
    }

    /** Writes a small file and removes it: a lock, the only kind that an append-only server lets go again. */
    public void tryWriting() throws BackupException, InterruptedException {
        repository.tryLocking();
    }

    private boolean make(String guest) throws BackupException, InterruptedException {
        Repository own = new Repository(target, guest, work);
        TargetStore store = TargetStore.of(target);
        boolean isMissing = !exists(store, guest);
        if (isMissing) {
            store.makeFolders(guest);
            for (String key : store.ids(NAME, "keys", TargetStore.IS_ID, MOST_KEYS)) {
                copy(store, "keys/" + key, guest);
            }
            // Last, because with it the repository exists.
            copy(store, "config", guest);
        }
        // Fails unless the repository opens.
        own.hasSnapshot(guest, TAG);
        return isMissing;
    }

    private void copy(TargetStore store, String file, String guest) throws BackupException, InterruptedException {
        store.add(
                guest + "/" + file,
                store.read(NAME + "/" + file).orElseThrow(() -> new TargetTrouble(target).noRepository(NAME)));
    }

    private static boolean exists(TargetStore store, String name) throws BackupException, InterruptedException {
        return store.read(name + "/config").isPresent();
    }
}
