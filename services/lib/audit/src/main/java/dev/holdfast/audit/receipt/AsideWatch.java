package dev.holdfast.audit.receipt;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;

/** Finds, in the decisions after an outage, the one that set aside the volume which the outage left on its old node. */
final class AsideWatch {

    private final Receipt receipt;
    private boolean ranThereAgain;
    private boolean over;

    AsideWatch(Receipt receipt) {
        this.receipt = receipt;
        this.over = receipt.from() == null;
        this.ranThereAgain = !over && isOldNode(receipt.to().node());
    }

    /** Whether no later decision can be the one. */
    boolean isOver() {
        return over;
    }

    /** Takes the next event, and says whether it is the one. */
    boolean claims(Event event) {
        if (over || !(event instanceof GuestEvent about) || !about.guest().equals(receipt.guest())) {
            return false;
        }
        switch (about) {
            case GuestEvent.VolumeSetAside aside -> {
                over = isOldNode(aside.node()) && receipt.from().epoch() < aside.epoch();
                return over;
            }
            case GuestEvent.StartGuest start -> ranThereAgain |= isOldNode(start.node());
            case GuestEvent.RunnerFound found ->
                ranThereAgain |= isOldNode(found.runner().node());
            // The volume there now belongs to a later outage.
            case GuestEvent.GuestRecovered _ -> over = ranThereAgain;
            default -> {}
        }
        return false;
    }

    private boolean isOldNode(String node) {
        return receipt.from().node().equals(node);
    }
}
