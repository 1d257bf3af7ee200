package dev.holdfast.core.fold;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestEdit;
import dev.holdfast.core.volume.Snapshot;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * When a machine gets a new generation id: whenever its next start may be from older data than it last saw. Only the
 * final snapshot of a stopped volume, or a mirror in sync, is known to hold all of it.
 */
final class GenerationFold {
    private GenerationFold() {}

    /** A guest that is new to the log may bring any data: an import, a backup, or what a removed guest left. */
    static void declared(ClusterState state, GuestEdit edit) {
        if (edit.generationId == null) {
            renew(state, edit);
        }
    }

    static void apply(ClusterState state, GuestEdit edit, GuestEvent event) {
        // Already at the order: its node may carry it out and never say so.
        boolean goesBack = event instanceof GuestEvent.PromoteReplica order
                        && edit.finalSnapshot == null
                        && !isComplete(edit, order.mirror())
                || event instanceof GuestEvent.PromotionCompleted done
                        && !isFinal(edit, done.snapshot())
                        && !state.guests().get(edit.name).isMirroredOn(done.node());
        if (goesBack) {
            renew(state, edit);
        }
    }

    private static boolean isComplete(GuestEdit edit, Mirror mirror) {
        return mirror != null && mirror.epoch() == edit.lastWriter.epoch();
    }

    private static boolean isFinal(GuestEdit edit, Snapshot snapshot) {
        return edit.plan.isFinal(snapshot, edit.finalSnapshot);
    }

    /** No decision comes twice, so no id does: not for a guest that is added again, nor in another cluster. */
    static void renew(ClusterState state, GuestEdit edit) {
        MachineSpec machine = edit.spec.machine();
        if (edit.generationId != null || machine != null && machine.uuid() != null) {
            String cluster = state.settings() == null ? "" : state.settings().clusterId();
            byte[] decision = (state.decisions() + "." + cluster).getBytes(StandardCharsets.UTF_8);
            edit.generationId = UUID.nameUUIDFromBytes(decision).toString();
        }
    }
}
