package dev.holdfast.core.state;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.node.Runner;

/**
 * Which guests have no step to take until they change, or the node that they run on sends them away. A turn passes them over. A
 * new rule in {@code NextStep} for such a guest needs a condition here, or in {@code Agenda} if it is about the node.
 */
final class Settled {

    private Settled() {}

    /** False is always safe: the guest is looked at in each turn then. */
    static boolean isSettled(GuestState guest) {
        return guest.supervised().maintenance() == null
                && guest.openMigration().isEmpty()
                && (guest.plan().lastCopy() == null || guest.plan().lastCopy().failure() == null)
                && switch (guest.phase()) {
                    case GuestPhase.Starting _, GuestPhase.Stopping _ -> true;
                    case GuestPhase.Idle _ -> !guest.isWanted() && !guest.removing();
                    case GuestPhase.Errored _ -> guest.requested() != RequestedState.STARTED && !guest.removing();
                    case GuestPhase.Promoting _, GuestPhase.Promoted _, GuestPhase.Handing _ -> false;
                    case GuestPhase.Running running ->
                        staysPut(guest, running.runner()) && leavesNothing(guest, running.runner());
                };
    }

    private static boolean staysPut(GuestState guest, Runner runner) {
        return guest.isWanted()
                && guest.move() == null
                && guest.volumes().damaged().isEmpty()
                && !guest.spec().nodes().failback()
                && guest.spec().requires().isEmpty()
                && !guest.spec().stopOnBattery()
                && guest.mayRunOn(runner.node());
    }

    /** No volume on another node to set aside, and no divergent branch to delete. */
    private static boolean leavesNothing(GuestState guest, Runner runner) {
        return guest.liveCopies().size() == 1
                && guest.liveCopies().contains(runner.node())
                && guest.replication().branches().isEmpty();
    }
}
