package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import java.nio.file.Path;
import java.util.List;

/** The repository {@code _holdfast} of a target, which names the guests that have a repository there. */
public final class Catalogue {

    /** The work folder is as for {@link Repository}. */
    public Catalogue(Target target, Path work) {}

    /** Makes it unless it is there. Only a person's command calls this. */
    public boolean create() throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    public List<String> guests() throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** Makes the guest's repository and names it here, unless it is named here already: a lost one is never made anew. */
    public void admit(String guest) throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }
}
