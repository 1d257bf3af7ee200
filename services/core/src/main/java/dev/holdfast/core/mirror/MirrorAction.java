package dev.holdfast.core.mirror;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.node.Runner;

/** What {@link Mirroring} has the node do, in the order given. */
public sealed interface MirrorAction {
    /** Find out whether the live volume is sound, and decide again with the answer. It comes alone, and changes no state. */
    record CheckVolume() implements MirrorAction {}

    /** Send each write over a new link. A failure comes back as that of the link. */
    record Connect(MirrorState.Link link, boolean withFirmware) implements MirrorAction {
        static Connect toMirror(MirrorState.Link link) {
            return new Connect(link, true);
        }

        /** The firmware's files follow once the machine runs here. */
        static Connect toMigrationSource(MirrorState.Link link) {
            return new Connect(link, false);
        }
    }

    /** Send each write over that link too. The present one goes on, so the relay must stay in place (rule M11). */
    record ConnectNext(MirrorState.Link link) implements MirrorAction {}

    /** End that link alone. No write waits for it any more. */
    record Disconnect(MirrorState.Link link) implements MirrorAction {}

    /** File that report. */
    record Report(Mirror mirror) implements MirrorAction {}

    /** Take a snapshot, and send it to that node. */
    record TakeSnapshot(String node) implements MirrorAction {}

    /** Let the run's snapshots begin; those of a live migration's target wait for this. */
    record StartSnapshots() implements MirrorAction {}

    /** End all links, and count every write as done. This must not ask QEMU (rule M9). */
    record Release() implements MirrorAction {}

    /** Take the relay out from under the disks. */
    record Detach() implements MirrorAction {}

    /** Serve the relay unless that is done, and resume a machine that an earlier process has left paused. */
    record Recover() implements MirrorAction {}

    /** Fail the live migration of this run to that node, or to any node if it is null. */
    record GiveUpMigration(String node, String reason) implements MirrorAction {}

    /** Report that the live migration to this run has failed. */
    record ReportOrphan() implements MirrorAction {}

    /** Tell the target of a live migration once more that it may run (rule L2). */
    record RepeatWord(Runner target) implements MirrorAction {}

    /** End a machine that was handed over. */
    record EndMachine() implements MirrorAction {}
}
