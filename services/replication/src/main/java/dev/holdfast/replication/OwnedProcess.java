package dev.holdfast.replication;

import dev.holdfast.host.file.FolderNote;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.RunningDisks;
import java.io.IOException;
import java.time.Duration;

/** The processes of one run of a guest, as its replication needs them. */
interface OwnedProcess {

    /** What is known of them. */
    enum State {
        RUN,
        DO_NOT_RUN,
        /** The guard did not answer. */
        UNKNOWN
    }

    State state();

    /** Which folder they use. */
    FolderNote folderNote();

    /** They run, and their replication begins: undoes what an unfinished snapshot left. Returns at once. */
    default void takeUp() {}

    /** Their replication has ended. */
    default void letGo() {}

    /** How much longer they are to be left alone after their last pause. */
    default Duration rest() {
        return Duration.ZERO;
    }

    /** Makes them stand still for one snapshot. */
    Pause pause();

    /** The disks of a virtual machine that can copy them while it runs; null for any other guest. */
    default RunningDisks disks() throws IOException {
        return null;
    }

    /** Lets them run on, and does only what their owner wants done before and after a snapshot. */
    default Pause withoutPause() {
        return Pause.NOT_RUNNING;
    }
}
