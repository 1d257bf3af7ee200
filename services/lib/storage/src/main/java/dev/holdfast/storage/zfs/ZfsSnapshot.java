package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.PauseFailed;
import dev.holdfast.storage.volume.PauseTooLong;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotOutcome.Dropped;
import dev.holdfast.storage.volume.SnapshotOutcome.Reason;
import dev.holdfast.storage.volume.SnapshotOutcome.Taken;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.StandStill;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.GuestState.Snap;
import dev.holdfast.storage.zfs.command.ZfsFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Takes one snapshot, which counts once its identity is set: after the guest was let go and had stood still until then.
 * One that was not is destroyed, here or when the driver opens.
 */
final class ZfsSnapshot {

    private static final String LONGEST_GUID = "9".repeat(20);

    private final GuestDatasets datasets;
    private final SnapshotRequest request;
    private final Steps steps;
    private final StandStill standStill;

    ZfsSnapshot(GuestDatasets datasets, SnapshotRequest request, Steps steps) {
        this.datasets = datasets;
        this.request = request;
        this.steps = steps;
        this.standStill = new StandStill(steps);
    }

    SnapshotOutcome take() {
        try {
            GuestState state = datasets.state();
            Optional<Dataset> live = state.part(GuestDatasets.LIVE);
            if (live.isEmpty()) {
                return dropped(Reason.NO_VOLUME, "there is no " + datasets.named(GuestDatasets.LIVE));
            }
            Optional<String> unsuitable = unsuitable(state, live.get());
            if (unsuitable.isPresent()) {
                return dropped(Reason.UNSUITABLE, unsuitable.get());
            }
            Optional<Snap> newest = state.complete().reversed().stream().findFirst();
            if (newest.isPresent() && !request.isNewerThan(newest.get().stored().snapshot())) {
                return dropped(Reason.NOT_NEWER, "there is a snapshot of " + newest.get().stored().snapshot());
            }
            return take(state, live.get());
        } catch (PauseTooLong e) {
            return dropped(Reason.PAUSE_TOO_LONG, Failure.describe(e));
        } catch (PauseFailed e) {
            return dropped(e.reason(), Failure.describe(e));
        } catch (ZfsFailed e) {
            return dropped(e.saysAny("out of space", "quota exceeded") ? Reason.NO_SPACE : Reason.IO, Failure.describe(e));
        } catch (IOException e) {
            return dropped(Reason.IO, Failure.describe(e));
        }
    }

    private Dropped dropped(Reason reason, String detail) {
        return new Dropped(reason, standStill.lasted(), detail);
    }

    private SnapshotOutcome take(GuestState state, Dataset live) throws IOException {
        datasets.mounts.syncLive(state, live);
        // Read before the guest stands still: what it wrote until then is in the snapshot, perhaps a little more.
        Duration takenAt = request.witnessClock().get();
        Identity identity = new Identity(
                request.epoch(), request.sequence(), takenAt, request.owner(), request.ownerIncarnation());
        String name = live.name() + "@" + identity.name();
        // Of a pause that was broken, and could not be destroyed then.
        destroyAll(state, live, identity.name());
        datasets.mounts.claimChildren(state, live);
        List<String> command = state.children(live).isEmpty()
                ? List.of("zfs", "snapshot", name)
                : List.of("zfs", "snapshot", "-r", name);
        try {
            standStill.read(request.pause(), request.maxPause(), limit -> datasets.zfs().run(command));
        } catch (IOException worthless) {
            dropIfThere(live, identity.name());
            throw worthless;
        }
        steps.reached(Steps.Step.GUEST_RESUMED);
        GuestState taken = datasets.state();
        Snap snapshot = taken.snapshotNamed(name).orElseThrow(() -> new IOException(name + " is gone"));
        List<Child> children = children(taken, live, identity.name());
        datasets.identify(name, identity, children);
        steps.reached(Steps.Step.MANIFEST_SYNCED);
        return new Taken(taken.stored(snapshot, identity, children), standStill.lasted(), OptionalLong.empty());
    }

    /** What was taken of the children, whichever there were at that moment. */
    private static List<Child> children(GuestState state, Dataset live, String name) {
        return state.children(live).stream()
                .flatMap(child -> state.snapshotNamed(child.name() + "@" + name).stream()
                        .map(snapshot -> new Child(child.name().substring(live.name().length() + 1), snapshot.guid())))
                .toList();
    }

    /** Why a copy of this volume would not be all of it, or not be found where the guest looks for it. */
    private Optional<String> unsuitable(GuestState state, Dataset live) {
        List<Child> named = new ArrayList<>();
        for (Dataset child : state.children(live)) {
            Optional<String> unusable = datasets.mounts.whyUnusable(child);
            if (unusable.isPresent()) {
                return Optional.of(unusable.get() + ", where its copies would be: 'zfs inherit mountpoint "
                        + child.name() + "', 'zfs inherit readonly " + child.name() + "' and 'zfs mount " + child.name()
                        + "'");
            }
            try {
                named.add(new Child(child.name().substring(live.name().length() + 1), LONGEST_GUID));
            } catch (IllegalArgumentException badName) {
                return Optional.of(badName.getMessage() + ": 'zfs rename' gives it another name");
            }
        }
        return Child.encode(named).length() <= Child.MAX_TEXT
                ? Optional.empty()
                : Optional.of(live.name() + " has " + named.size() + " child datasets, whose names take more than the "
                        + Child.MAX_TEXT + " characters that a snapshot can store: shorten some names, or"
                        + " move some to another guest");
    }

    private void destroyAll(GuestState state, Dataset live, String name) throws IOException {
        for (Dataset each : state.tree(live)) {
            Optional<Snap> left = state.snapshotNamed(each.name() + "@" + name);
            if (left.isPresent()) {
                datasets.destroy(left.get());
            }
        }
    }

    private void dropIfThere(Dataset live, String name) {
        try {
            destroyAll(datasets.state(), live, name);
        } catch (IOException left) {
            // Without an identity it counts for nothing, and the next snapshot of that name destroys it first.
        }
    }
}
