package dev.holdfast.recovery.facts;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The live volumes of this node, as starts find them. A guest is named by its storage name here. */
public interface GuestVolumes {

    /** Why a start cannot use a volume. */
    record Problem(String reason, Kind kind) {

        /** What follows from it. */
        public enum Kind {
            /** The start is tried again here. */
            REFUSED,
            /** The guest goes on from a copy. */
            DAMAGED,
            /** The same, unless it was its first start: this node keeps nothing at all of it, so it has never run here. */
            NOTHING_THERE
        }
    }

    /** How volumes are kept here; never {@link VolumeKind#ANY}. */
    VolumeKind kept();

    /** Where the guest finds its files. There may be nothing yet. */
    Path live(String guest);

    /** Whether the newest replica of the guest could not be promoted here for lack of space; false if that is not known. */
    default boolean lacksRoom(String guest) {
        return false;
    }

    /** Puts a staged backup in the place of the live volume, if that is ordered. The log's order may be null. */
    void replace(GuestSpec guest, VolumeReplacement order) throws IOException;

    /**
     * Empty if a guest that has run before can start from its volume. It makes nothing that stays.
     *
     * @param isCopied whether the log knows of a replica
     */
    Optional<Problem> check(GuestSpec guest, boolean isCopied) throws IOException;

    /** Whether a live volume is here, can be read and is not empty. Cheap if it is not. */
    boolean holdsData(String guest) throws IOException;

    /** Whether the newest snapshot here holds that file. */
    default boolean isInSnapshot(String guest, String file) throws IOException {
        return false;
    }

    /** If the live volume is empty now, that is no damage, whatever the snapshots up to that epoch hold. */
    void acceptIfEmpty(String guest, long epoch) throws IOException;

    /**
     * Id of the snapshot that the live volume was made from by the promotion under that epoch. Every start has an epoch of its own:
     * nothing has written to the volume since if the guest is only now started under it.
     */
    Optional<String> promoted(String guest, long epoch) throws IOException;

    /** Whether the guest's live volume is older than that copy of it, so that the disk here must have gone back. */
    boolean wentBack(String guest, Snapshot copy) throws IOException;

    /**
     * Makes the empty volume of a new guest. It is on the disk before anything can run in it: that it is missing after a
     * power loss must mean that nothing ever ran.
     *
     * @return empty if it is there and holds nothing
     */
    Optional<Problem> create(String guest) throws IOException;

    /** A new guest runs: from now on what is in its volume is its data, and never that of another new one. */
    void started(String guest) throws IOException;

    /** To be called before a disk is made in the live volume. */
    default void expectDisks(String guest) throws IOException {}

    /** The same, if one of those disks is yet to be made. */
    default void expectDisks(String guest, List<MachineDisk> disks) throws IOException {
        if (disks.stream().anyMatch(disk -> disk.sizeBytes() != null && Files.notExists(live(guest).resolve(disk.file())))) {
            expectDisks(guest);
        }
    }

    /** A machine is started next. If this fails, it must not be. */
    default void machineStarts(String guest) throws IOException {}

    /** A machine writes no more; these are the blocks of a disk that it wrote since each mark. */
    default void machineStopped(String guest, String disk, Map<String, BitSet> written) throws IOException {}

    /**
     * Says what a rollback to the snapshot of that id would keep. It changes nothing, and the guest may run.
     *
     * @throws IOException if the snapshot cannot be read, or there is no room
     */
    String checkRollback(GuestSpec guest, String snapshot) throws IOException;

    /** Carries out the rollback that a start names. The guest must not run. */
    void rollBack(GuestEvent.StartGuest start) throws IOException;
}
