package dev.holdfast.core.fold;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestEdit;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.Outage;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import java.util.Map;

/** What events do to a machine's mirror and live migration. */
final class MirrorFold {
    private MirrorFold() {}

    static ClusterState apply(ClusterState state, GuestEdit edit, MirrorEvent event) {
        switch (event) {
            case MirrorEvent.MirrorChanged changed -> record(edit, changed.mirror());
            case MirrorEvent.MigrationChanged changed -> {
                advance(state, edit, changed.migration(), changed.kept());
                return state.withEpoch(changed.migration().target().epoch()).withEpoch(edit.lastWriter.epoch());
            }
        }
        return state;
    }

    /** The mirror's node may die before it reports the snapshot itself. */
    private static void record(GuestEdit edit, Mirror mirror) {
        edit.mirror = mirror;
        if (mirror.isCompleteFor(edit.lastWriter)) {
            Snapshot known = edit.replicas.get(mirror.node());
            if (known == null || !known.isAtLeast(mirror.base())) {
                edit.replicas = Sorted.with(edit.replicas, mirror.node(), mirror.base());
            }
        }
    }

    private static void advance(ClusterState state, GuestEdit edit, Migration migration, String kept) {
        edit.migration = migration;
        edit.waiting = null;
        switch (migration.stage()) {
            case PREPARING -> GuestFold.makeLive(edit, migration.target().node());
            case COPYING -> {}
            case SWITCHED -> {
                if (edit.outage == null && edit.requested == RequestedState.STARTED) {
                    edit.outage = Outage.beginning(LogTimer.startingAfter(state.logOffset()));
                }
            }
            case ENDED -> {
                if (!migration.doubted()) {
                    keep(state, edit, migration, kept);
                }
            }
        }
    }

    private static void keep(ClusterState state, GuestEdit edit, Migration migration, String kept) {
        String other = migration.otherThan(kept).node();
        edit.surplus = Sorted.with(edit.surplus, other, migration.target().epoch());
        if (!edit.lastWriter.node().equals(kept)) {
            // An epoch of its own, so that its next snapshot is newer than any of the other node.
            edit.lastWriter =
                    new LastWriter(kept, migration.otherThan(other).incarnation(), state.epochs() + 1, null, true);
        }
    }

    /** Rule R10: the machine may have written to any of its volumes since, so one that is superseded is kept as a branch. */
    static void doubt(GuestEdit edit) {
        distrust(edit, "the log is in doubt");
        edit.surplus = Map.of();
        edit.volumes = edit.volumes.withPrevious(null);
        if (edit.migration != null) {
            edit.migration = edit.migration.inDoubt();
        }
    }

    /** The log may lack the record of a loss, or a disk is gone. The owner reads this, and begins a new generation. */
    static void distrust(GuestEdit edit, String why) {
        if (edit.mirror != null && edit.mirror.takesWrites()) {
            edit.mirror = edit.mirror.lost(why);
        }
    }

    /** A person drains its node anew, so it is tried again. */
    static void forgetFailure(GuestEdit edit) {
        if (edit.migration.stage() == Migration.Stage.ENDED) {
            edit.migration = edit.migration.at(Migration.Stage.ENDED, null);
        }
    }
}
