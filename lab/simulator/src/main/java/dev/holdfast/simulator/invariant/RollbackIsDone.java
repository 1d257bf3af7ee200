package dev.holdfast.simulator.invariant;

/** What is confirmed is done. */
public final class RollbackIsDone extends Invariant {

    @Override
    public String sentence() {
        return "a guest that is rolled back starts without what it wrote after the snapshot";
    }

    @Override
    public void volume(VolumeChange change) {
        if (change instanceof VolumeChange.RollbackSkipped skipped) {
            fail(skipped.guest() + " starts on " + skipped.node() + " with all that its rollback was to undo");
        }
    }
}
