package dev.holdfast.core.decide.stage;

import dev.holdfast.core.event.BackupEvent;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Stage;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.alerts.Alerting;
import dev.holdfast.core.decide.backup.BackupRules;
import dev.holdfast.core.decide.balance.RuleCheck;
import dev.holdfast.core.decide.fencing.WatchdogRules;
import dev.holdfast.core.decide.membership.GuestlessRule;
import dev.holdfast.core.decide.membership.RoleRules;
import dev.holdfast.core.decide.placement.ReadinessRules;
import dev.holdfast.core.decide.plan.HostReports;
import dev.holdfast.core.decide.plan.IsoRules;
import dev.holdfast.core.decide.plan.PlanRules;
import dev.holdfast.core.decide.replica.TargetsRule;
import dev.holdfast.core.decide.report.GuestReports;
import dev.holdfast.core.decide.report.ReplicaReports;
import dev.holdfast.core.decide.start.Agenda;
import dev.holdfast.core.decide.start.NextStep;
import dev.holdfast.core.decide.start.Runners;
import dev.holdfast.core.decide.storage.Deletions;
import dev.holdfast.core.decide.storage.DiskSizeRule;
import dev.holdfast.core.decide.snapshot.LastCopies;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.IsoReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.Tombstone;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Observation;
import java.time.Duration;

/**
 * Last stage: what is asked, what was done, and then for every guest the next step towards what its owner wants.
 * The next step depends on the state alone, not on the input, so nothing is ever waited for that could be missed.
 * Alerts and backups come after all else.
 */
public final class Placement implements Stage {

    /** A guest takes a handful of steps at the most in one turn; more would be a loop in the rules. */
    private static final int MOST_STEPS = 16;

    @Override
    public void run(Turn turn) {
        if (turn.state().settings() == null) {
            tooEarly(turn);
            return;
        }
        switch (turn.input().body()) {
            case GuestSpecChange change -> onSpec(turn, change);
            case Tombstone tombstone -> onTombstone(turn, tombstone);
            case OperatorCommand command -> Commands.answer(turn, command);
            case GuestReport report -> GuestReports.take(turn, report);
            case ReadinessReport report -> ReadinessRules.take(turn, report);
            case HostReport report -> HostReports.take(turn, report);
            case IsoReport report -> IsoRules.answer(turn, report);
            case ReplicaReport report -> ReplicaReports.take(turn, report);
            default -> { }
        }
        BackupRules.afterInput(turn);
        Renames.run(turn);
        for (String guest : Agenda.of(turn.state())) {
            settle(turn, guest);
        }
        Deletions.run(turn);
        LastCopies.run(turn);
        Duration before = turn.state().clock().now();
        Alerting.run(turn);
        BackupRules.run(turn, before);
        keepTime(turn);
        PlanRules.run(turn, before);
        WatchdogRules.run(turn);
        RoleRules.run(turn);
    }

    /** Alerts and backups move the clock while they are on. */
    private static void keepTime(Turn turn) {
        ClusterState state = turn.state();
        if (turn.input().heartbeatLog() && state.hasNodeTimers() && state.attention().isIdle() && !state.hasBackups()) {
            turn.observe(Observation::alertClock);
        }
    }

    /** Topics are read side by side: what was written after the first settings may be read before them. */
    private static void tooEarly(Turn turn) {
        switch (turn.input().body()) {
            case GuestSpecChange change -> refuse(turn, change.commandId(), change.spec().name());
            case OperatorCommand command -> refuse(turn, command.id(), command.request().target());
            default -> { }
        }
    }

    private static void refuse(Turn turn, String command, String target) {
        if (!turn.state().answered().contains(command)) {
            Answer.no(Reason.of("no-settings", "the cluster has no settings yet; ask again in a moment"))
                    .give(turn, command, target);
        }
    }

    private static void settle(Turn turn, String name) {
        for (int step = 0; step < MOST_STEPS; step++) {
            GuestState guest = turn.state().guests().get(name);
            if (guest == null || !NextStep.take(turn, guest)) {
                return;
            }
        }
        throw new IllegalStateException("guest " + name + " does not settle in state "
                + turn.state().guests().get(name));
    }

    private static void onSpec(Turn turn, GuestSpecChange written) {
        if (turn.state().answered().contains(written.commandId())) {
            return;
        }
        String name = written.spec().name();
        SpecChanges.Applied applied = SpecChanges.apply(written, turn.state().guests().get(name));
        GuestSpecChange change = applied.change();
        Reason refusal = applied.refusal() != null ? applied.refusal() : refusalOf(turn, change);
        if (refusal == null) {
            GuestState known = turn.state().guests().get(name);
            BackupRules.beforeDeclaring(turn, known, change.spec());
            turn.decide(Rule.OPERATOR, new GuestEvent.GuestDeclared(
                    name, StorageNames.given(turn.state(), change.spec()), change.fresh(), change.changes()));
            if (known == null) {
                takeOverData(turn, change);
                Runners.findAll(turn, name);
            } else if (change.spec().requestedState() == RequestedState.DISABLED) {
                Commands.clearError(turn, known);
            }
        }
        Answer answer = refusal == null
                ? Answer.yes(
                        RuleCheck.declared(turn.state(), turn.state().guests().get(name)))
                : Answer.no(refusal);
        answer.give(turn, change.commandId(), name);
    }

    /**
     * The newest volume of the removed guest of that name is this one's, by the rules for any other guest. If all of it was
     * lost, nothing is waited for: this one begins with an empty volume.
     */
    private static void takeOverData(Turn turn, GuestSpecChange change) {
        EarlierData data = change.earlier();
        if (data == null || data.inherited() == null && StorageNames.isNew(turn.state(), change.spec().name())) {
            return;
        }
        if (data.inherited() != null && change.spec().backup() != null) {
            // As requested ones: their proofs are on the old log, so the thinning could prefer a worse one.
            data.inherited().backups().forEach(
                    backup -> turn.decide(Rule.OPERATOR, new BackupEvent.BackupFiled(change.spec().name(), 0, change.commandId(), backup, null)));
        }
        boolean isGone = !turn.state().isNode(data.node())
                || turn.state().node(data.node()).isOfMachineBefore(data.incarnation());
        EarlierData left = isGone ? data.withoutLiveCopyOn(data.node()) : data;
        if (left.newestOn().isPresent()) {
            turn.decide(Rule.OPERATOR, new GuestEvent.DataTakenOver(change.spec().name(), left));
        }
    }

    private static Reason refusalOf(Turn turn, GuestSpecChange change) {
        if (!change.spec().name().equals(turn.input().key())) {
            return Reason.of(
                    "key-mismatch",
                    "the record's key is '%s', its guest is '%s'",
                    turn.input().key(),
                    change.spec().name());
        }
        for (String node : change.spec().nodes().allowed()) {
            if (!turn.state().isNode(node)) {
                return Reason.of(
                        "allowed-node-unknown",
                        "nodes.allowed names '%s'; the nodes are %s",
                        node,
                        turn.state().settings().nodes());
            }
        }
        Reason ofVoters = GuestlessRule.refusalOf(turn.state().settings(), change.spec());
        if (ofVoters != null) {
            return ofVoters;
        }
        Reason ofTargets = TargetsRule.refusalOf(turn.state(), change);
        if (ofTargets != null) {
            return ofTargets;
        }
        Reason ofRules = new RuleCheck(turn.state(), change.spec()).refusal();
        if (ofRules != null) {
            return ofRules;
        }
        Reason ofStorage = StorageNames.refusalOf(turn.state(), change.spec());
        if (ofStorage != null) {
            return ofStorage;
        }
        Reason ofDisks = DiskSizeRule.refusalOf(turn.state().guests().get(change.spec().name()), change.spec());
        if (ofDisks != null) {
            return ofDisks;
        }
        if (change.earlier() != null && change.earlier().epoch() > turn.state().epochs()) {
            return Reason.of(
                    "data-of-later-epoch",
                    "the data it is to go on with is of epoch %s; the newest epoch is %s",
                    change.earlier().epoch(),
                    turn.state().epochs());
        }
        if (change.spec().address() == null) {
            return null;
        }
        return turn.state().guests().values().stream()
                .filter(other -> !other.name().equals(change.spec().name()))
                .filter(other -> sameAddress(other, change))
                .findFirst()
                .map(other -> Reason.of(
                        "address-taken",
                        "address %s:%s belongs to guest %s",
                        change.spec().address(),
                        change.spec().port(),
                        other.name()))
                .orElse(null);
    }

    /** Guests may share an address that is there anyhow, on ports of their own; one that moves with its guest is its own. */
    private static boolean sameAddress(GuestState other, GuestSpecChange change) {
        boolean moves = change.spec().network() != null || other.spec().network() != null;
        return change.spec().address().equals(other.spec().address())
                && (moves || change.spec().port() == other.spec().port());
    }

    private static void onTombstone(Turn turn, Tombstone tombstone) {
        GuestState guest = turn.state().guests().get(tombstone.key());
        if (guest != null && !guest.removing()) {
            turn.decide(Rule.OPERATOR, new GuestEvent.GuestRemoving(guest.name(), false));
        }
    }
}
