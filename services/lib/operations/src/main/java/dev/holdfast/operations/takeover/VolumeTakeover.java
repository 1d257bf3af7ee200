package dev.holdfast.operations.takeover;

import dev.holdfast.cluster.takeover.SavedState;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.Inheritance;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.FoundBranch;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.takeover.CopyPromotion;
import dev.holdfast.storage.takeover.LocalCopy;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes each guest's best copy its live volume, and describes it for the new cluster. The node must be stopped. */
public record VolumeTakeover(String node, SavedState saved, CopyPromotion promotion, Consumer<String> progress) {

    /**
     * The record that declares the guest with that data. Its reason says which data that is.
     *
     * @param isExcepted whether a person has named it, and so accepts that its data may not be promoted now
     */
    public GuestSpecChange take(GuestTakeover planned, boolean isExcepted) throws IOException {
        GuestTakeover guest;
        boolean isLive = true;
        try {
            guest = planned.with(promotion.run(planned.spec().storageName(), planned.copy()));
        } catch (IOException failed) {
            // The new cluster can promote a snapshot later, but it cannot replay a write log of the old one.
            guest = planned.copy() instanceof LocalCopy.Mirrored mirrored
                    ? planned.with(new LocalCopy.Replica(mirrored.snapshot()))
                    : planned;
            boolean losesWrites = !guest.copy().equals(planned.copy());
            if (!isExcepted && (planned.starts() || losesWrites)) {
                throw Failure.failed(
                        "the data of %s cannot be promoted: %s. Mend that and run 'takeover' again, or add --except %1$s%s"
                                .formatted(
                                        planned.name(),
                                        failed.getMessage(),
                                        losesWrites
                                                ? ", which LOSES its writes since the " + guest.data(saved, node)
                                                : ""));
            }
            progress.accept("warning: the data of " + planned.name() + " is promoted only when you start it: "
                    + failed.getMessage());
            isLive = false;
        }
        if (!guest.copy().equals(planned.copy())) {
            progress.accept(
                    "warning: the mirror of " + guest.name() + " is unusable. It gets the " + guest.data(saved, node));
        }
        EarlierData data = guest.copy() instanceof LocalCopy.Nothing ? null : describe(guest.before(), isLive);
        return new GuestSpecChange("", "", guest.data(saved, node), Instant.EPOCH, guest.spec(), data);
    }

    /** Keeps the newest snapshot of each other volume from retention. The new log does not know that a removed guest has left it. */
    public void pinOthers(List<GuestSpecChange> declared) throws IOException {
        List<String> taken =
                declared.stream().map(guest -> guest.spec().storageName()).toList();
        for (String volume : promotion.driver().guests()) {
            Optional<StoredSnapshot> newest = promotion.driver().newest(volume);
            if (!taken.contains(volume) && newest.isPresent()) {
                promotion
                        .driver()
                        .noteCommon(
                                volume,
                                FoundBranch.ofTakeover(),
                                newest.get().snapshot().id());
                progress.accept("note: the data of the removed guest " + volume
                        + " stays on this host, but 'guest add' will not find it");
            }
        }
    }

    private EarlierData describe(GuestState guest, boolean isLive) throws IOException {
        String volume = guest.spec().storageName();
        Optional<Snapshot> newest = promotion.driver().newest(volume).map(StoredSnapshot::snapshot);
        if (newest.isPresent()) {
            // An old host that returns then needs only what has changed since.
            for (String lost : saved.state().settings().nodesForGuests()) {
                if (!lost.equals(node)) {
                    promotion.driver().noteCommon(volume, lost, newest.get().id());
                }
            }
        }
        List<Inheritance.Branch> branches = promotion.driver().asides(volume).stream()
                .map(aside -> new Inheritance.Branch(aside.name(), aside.divergentBytes()))
                .toList();
        return new EarlierData(
                node,
                Objects.requireNonNullElse(saved.state().node(node).incarnation(), new Incarnation(1, 1)),
                promotion.lastEpoch(),
                null,
                isLive ? List.of(node) : List.of(),
                isLive || newest.isEmpty() ? Map.of() : Map.of(node, newest.get()),
                newest.map(Snapshot::id).orElse(null),
                new Inheritance(newest.orElse(null), namedSnapshots(guest), branches, backups(guest.backupsOrNone())));
    }

    private List<NamedSnapshot> namedSnapshots(GuestState guest) throws IOException {
        List<NamedSnapshot> held = new ArrayList<>();
        for (NamedSnapshot named : guest.snapshots()) {
            if (named.isTaken()
                    && promotion
                            .driver()
                            .find(guest.spec().storageName(), named.snapshot().id())
                            .isPresent()) {
                held.add(named.heldBy(named.snapshot(), Stream.of(node)));
            } else {
                progress.accept(
                        "warning: snapshot " + named.name() + " of " + guest.name() + " had not reached this host");
            }
        }
        return held;
    }

    /** The new log vouches for what it lists, and would not know of a failed proof. */
    private static List<Backup> backups(Backups known) {
        return known.recent().stream()
                .filter(backup -> !known.hasFailedItsProof(backup))
                .toList();
    }
}
