package dev.holdfast.core.state;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * How a guest's volume is being copied. The hold and the branches are hard state; the rest is what the present owner and
 * the targets reported last, begins anew with each run, and decides nothing.
 *
 * @param hold null unless a person paused it
 * @param taken the newest snapshot that the owner took in the present run; null for none yet
 * @param next the owner's witness clock when the next snapshot is due; null if none is planned
 * @param missed planned snapshots of the present run that were left out
 * @param dropped snapshots dropped in a row
 * @param problem why the newest snapshot was dropped, or what its report says went wrong; null if all is well
 * @param targets per target what became of the last transfer
 * @param branches what diverged on any node and is kept there, oldest first, at most {@link #BRANCHES_KEPT}
 * @param checks what the scrub of each node reported last; that of the live disks begins anew with each run
 */
public record Replication(
        Hold hold,
        Snapshot taken,
        Duration next,
        long missed,
        int dropped,
        String problem,
        Map<String, Target> targets,
        List<Branch> branches,
        List<CopyCheck> checks) {

    /** A branch is a failover that lost data: a guest with more has other problems. The oldest is not listed then. */
    static final int BRANCHES_KEPT = 64;

    /** Of a guest that has never run. */
    public static final Replication NONE = new Replication(null, null, null, 0, 0, null, Map.of(), List.of());

    /** A person's word that the guest is not to be copied. */
    public record Hold(String who, String why) {}

    /**
     * What became of the last transfers to one target.
     *
     * @param bytes sent by the last one that arrived; 0 if none did in this run
     * @param took how long it took; zero if none arrived
     * @param arrived the owner's witness clock at its newest beat when that was read; null if none arrived
     * @param failures in a row since
     * @param reason of the last failure; null if there was none since
     * @param nextTry the owner's witness clock when it is tried again; null if it need not be
     */
    public record Target(long bytes, Duration took, Duration arrived, int failures, String reason, Duration nextTry) {

        private static final Target NEW = new Target(0, Duration.ZERO, null, 0, null, null);
    }

    /**
     * A divergent branch.
     *
     * @param aside its name on that node
     * @param epoch the epoch that superseded it
     * @param from id of the snapshot beyond which it diverged; null if there was none
     * @param since log time since it was set aside
     * @param dropAsked incarnation that was told to delete it last; null if none was
     * @param dropWhy who wants it deleted; null if nobody does
     * @param dropFailure why that could not be done; null if it is not known to have failed
     */
    public record Branch(
            String node, String aside, long bytes, long epoch, String from, LogTimer since, String dropAsked,
            String dropWhy, String dropFailure) {

        public boolean is(String otherNode, String otherAside) {
            return node.equals(otherNode) && aside.equals(otherAside);
        }

        public Branch asked(String incarnation, String why) {
            return new Branch(node, aside, bytes, epoch, from, since, incarnation, why, null);
        }

        Branch failed(String reason) {
            return new Branch(node, aside, bytes, epoch, from, since, dropAsked, dropWhy, reason);
        }

        Branch withSince(LogTimer timer) {
            return timer == since
                    ? this
                    : new Branch(node, aside, bytes, epoch, from, timer, dropAsked, dropWhy, dropFailure);
        }
    }

    public Replication {
        targets = Sorted.map(targets);
        branches = List.copyOf(branches);
        checks = List.copyOf(checks);
    }

    /** One that no scrub has reported on. */
    public Replication(
            Hold hold, Snapshot taken, Duration next, long missed, int dropped, String problem, Map<String, Target> targets,
            List<Branch> branches) {
        this(hold, taken, next, missed, dropped, problem, targets, branches, List.of());
    }

    public CopyCheck check(String node, boolean live) {
        return checks.stream()
                .filter(check -> check.node().equals(node) && check.live() == live)
                .findFirst()
                .orElse(CopyCheck.never(node, live));
    }

    public Replication withCheck(CopyCheck check) {
        List<CopyCheck> all = new ArrayList<>(checks);
        all.remove(check(check.node(), check.live()));
        all.add(check);
        all.sort(Comparator.comparing(CopyCheck::node).thenComparing(CopyCheck::live));
        return new Replication(hold, taken, next, missed, dropped, problem, targets, branches, all);
    }

    public boolean isPaused() {
        return hold != null;
    }

    public Replication withHold(Hold other) {
        return new Replication(other, taken, next, missed, dropped, problem, targets, branches, checks);
    }

    /** As a new run begins. */
    public Replication anew() {
        return new Replication(
                hold, null, null, 0, 0, null, Map.of(), branches, checks.stream().filter(check -> !check.live()).toList());
    }

    Replication after(ReplicaReport.SnapshotTaken report) {
        return new Replication(
                hold, report.snapshot(), report.next(), report.missed(), 0, report.hookFailure(), targets, branches, checks);
    }

    Replication after(ReplicaReport.SnapshotDropped report) {
        return new Replication(hold, taken, report.next(), missed, dropped + 1, report.reason(), targets, branches, checks);
    }

    Replication after(ReplicaReport.ReplicationFailed report) {
        Target before = targets.getOrDefault(report.target(), Target.NEW);
        return withTarget(report.target(), new Target(
                before.bytes(), before.took(), before.arrived(), report.failures(), report.reason(), report.nextTry()));
    }

    Replication after(ReplicaReport.Replicated report, Duration arrived) {
        return withTarget(report.node(), new Target(report.bytes(), report.took(), arrived, 0, null, null));
    }

    private Replication withTarget(String node, Target target) {
        return new Replication(
                hold, taken, next, missed, dropped, problem, Sorted.with(targets, node, target), branches, checks);
    }

    public Replication withBranch(Branch branch) {
        List<Branch> more = new ArrayList<>(without(branch.node(), branch.aside()));
        more.add(branch);
        return withBranches(more);
    }

    public Replication withoutBranch(String node, String aside) {
        return withBranches(without(node, aside));
    }

    /** As the disk of that node is gone. */
    public Replication withoutNode(String node) {
        List<Branch> others = branches.stream().filter(branch -> !branch.node().equals(node)).toList();
        return new Replication(
                hold, taken, next, missed, dropped, problem, Sorted.without(targets, node), others,
                checks.stream().filter(check -> !check.node().equals(node)).toList());
    }

    public Replication withBranches(UnaryOperator<Branch> change) {
        List<Branch> next = null;
        for (int i = 0; i < branches.size(); i++) {
            Branch changed = change.apply(branches.get(i));
            if (changed != branches.get(i)) {
                next = next == null ? new ArrayList<>(branches) : next;
                next.set(i, changed);
            }
        }
        return next == null ? this : withBranches(next);
    }

    private Replication withBranches(List<Branch> others) {
        List<Branch> kept = others.subList(Math.max(0, others.size() - BRANCHES_KEPT), others.size());
        return new Replication(hold, taken, next, missed, dropped, problem, targets, kept, checks);
    }

    private List<Branch> without(String node, String aside) {
        return branches.stream().filter(branch -> !branch.is(node, aside)).toList();
    }
}
