package dev.holdfast.heartbeat.disk;

import dev.holdfast.core.agent.DiskRule;
import dev.holdfast.core.agent.IncarnationRule.Filed;
import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.heartbeat.BeatsFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * What a node's disk says of its past, against what the log says.
 *
 * @param machineId id of the machine
 * @param disk {@link DiskId} of its disk as it is
 * @param incarnation the newest that it filed
 * @param filed the newest own beat that it filed; null if none ever was
 */
public record NodePast(String machineId, String disk, Incarnation incarnation, KnownBeat filed) {

    /** What comes of the two. */
    public sealed interface Verdict {

        record Sound() implements Verdict {}

        /** The disk is an older image, of this machine. */
        record DiskWentBack(String why) implements Verdict {}

        /** The log is an older one, or another machine is the node: nothing may be begun here. */
        record Wait(String why) implements Verdict {}
    }

    /** Of a node that has filed an incarnation. */
    public static NodePast of(String node, Path machineFolder, String machineId, Filed filed) throws IOException {
        return new NodePast(
                machineId, DiskId.of(machineFolder, machineId), filed.incarnation(),
                new BeatsFile(machineFolder).read().of(node).orElse(null));
    }

    /** @param isCut whether the log lacks {@link #filed}, which it once took */
    public Verdict against(NodeState onLog, boolean isCut) {
        boolean isReplaced = onLog.replaced() != null && !onLog.replaced().machine().equals(disk);
        if (isReplaced && !DiskId.isOfMachine(onLog.replaced().machine(), machineId)) {
            return new Verdict.Wait("the host of this node was replaced by " + onLog.replaced().machine()
                    + ", and this one is " + disk + ": it must never run the node again. You can still read and save "
                    + "the data on its disk");
        }
        if (isCut) {
            return new Verdict.Wait("the log went back: it lacks " + text(filed) + " of this node, which it had accepted. The other "
                    + "nodes have an older copy of the log; this host has the longer one");
        }
        if (isReplaced) {
            return new Verdict.DiskWentBack("this host has since rejoined as " + onLog.replaced().machine());
        }
        KnownBeat known = onLog.liveness() == Liveness.ABSENT
                ? null
                : new KnownBeat(onLog.incarnation(), Math.max(0, onLog.lastSeq()), onLog.lastOffset());
        return against(known);
    }

    /** @param known the newest beat of this node on the log; null if there is none */
    public Verdict against(KnownBeat known) {
        return isContradictedBy(known)
                ? new Verdict.DiskWentBack("the log knows " + text(known) + " of this node, but its disk has only " + text())
                : new Verdict.Sound();
    }

    /** Whether a beat that somebody knows proves that the disk went back. */
    public boolean isContradictedBy(KnownBeat known) {
        return DiskRule.diskWentBack(incarnation, filed, known);
    }

    /** Whether somebody who knows no newer beat than that has forgotten some. */
    public boolean contradicts(KnownBeat known) {
        return DiskRule.diskWentBack(known.incarnation(), known, filed);
    }

    public String text() {
        return filed != null && filed.incarnation().equals(incarnation) ? text(filed) : "incarnation " + incarnation;
    }

    public static String text(KnownBeat beat) {
        return "heartbeat " + beat.seq() + " of incarnation " + beat.incarnation();
    }
}
