package dev.holdfast.core.decide.mirror;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.copy.Migration.Stage;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.placement.StartOrders;
import dev.holdfast.core.decide.placement.StorageFaults;
import dev.holdfast.core.decide.placement.Waits;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.ReplicaReport.MigrationReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The log's part of a live {@link Migration}: rules L1 to L4. The source hands over without asking, so from COPYING on only a
 * node's own word, or the end of both runs, says where the machine is.
 */
public final class Migrations {
    /** What becomes of a move that nothing forces, when its live migration has failed. */
    private enum Fallback {
        STAY,
        COLD_MOVE
    }

    private Migrations() {}

    /** Whether its present move is a live one. */
    public static boolean isPossible(ClusterState state, GuestState guest, Runner runner) {
        return !guest.move().cold() && canMigrate(state, guest, runner);
    }

    /**
     * Only a run that has filed a mirror report can have a mirror. One that 0.2 or 0.1 started never has, whatever the rules. A
     * pool that drives its guests away may not take the writes of a live migration.
     */
    static boolean canMigrate(ClusterState state, GuestState guest, Runner runner) {
        return guest.mirror() != null
                && guest.mirror().epoch() == runner.epoch()
                && !StorageFaults.drivesAway(state.node(runner.node()))
                && !guest.isDamagedOn(runner.node());
    }

    /** Whether a move that nothing forces goes live or not at all: nobody expects a restart of a machine that can migrate. */
    public static boolean goesOnlyLive(ClusterState state, GuestState guest) {
        return state.hasRules(RulesVersion.V4)
                && guest.phase() instanceof GuestPhase.Running running
                && canMigrate(state, guest, running.runner());
    }

    /** Why a machine that could migrate live must not. Cables may be pulled, and its writes would wait for the log (rule M2). */
    public static Optional<Reason> refusal(ClusterState state, GuestState guest, Runner runner) {
        boolean isDisarmed = state.hasRules(RulesVersion.V4) && state.settings().hasEndlessLease();
        if (!isDisarmed || !canMigrate(state, guest, runner)) {
            return Optional.empty();
        }
        if (state.isAlone()) {
            return Optional.of(Reason.of(
                    "no-migration-with-one-voter",
                    "%s cannot migrate live while the cluster has one voter; "
                            + "run 'guest switchover %1$s --cold' to restart it on another node",
                    guest.name()));
        }
        return Optional.of(Reason.of(
                "no-migration-while-disarmed",
                "%s cannot migrate live while the cluster is disarmed; run 'arm' first, or 'guest switchover %s --cold' "
                        + "to restart it on another node",
                guest.name(),
                guest.name()));
    }

    public static boolean begin(Turn turn, GuestState guest, Runner source, String node) {
        Optional<Reason> refusal = refusal(turn.state(), guest, source);
        if (refusal.isPresent()) {
            endLiveMove(turn, guest, refusal.get(), hasToLeave(turn.state(), guest.move(), source));
            return true;
        }
        boolean hasEarlierRun = guest.runners().size() > 1 || guest.liveCopies().contains(node);
        if (hasEarlierRun) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of("earlier-run-remains", "it moves to %s once an earlier run is cleared away", node),
                    List.of());
        }
        Runner target = new Runner(
                node, turn.state().node(node).incarnation(), turn.state().epochs() + 1);
        change(turn, guest, Migration.preparing(source, target));
        return true;
    }

    /** Why a drain waits for a person: it restarts no machine by itself, unless the node is going down. */
    public static Optional<Reason> failure(ClusterState state, GuestState guest, Runner runner) {
        if (isGoingDown(state, runner)) {
            return Optional.empty();
        }
        Migration last = guest.migration();
        boolean hasFailed = last != null && last.source().equals(runner) && last.failure() != null;
        if (hasFailed && isLive(state, last.target())) {
            return Optional.of(Reason.of(
                    "migration-failed",
                    "its live migration from %s to %s is given up: %s; run 'guest switchover %s', with "
                            + "--cold to restart it there",
                    last.source().node(),
                    last.target().node(),
                    last.failure(),
                    guest.name()));
        }
        return refusal(state, guest, runner);
    }

    /** Takes the next step of the guest's open migration; false if there is none. */
    public static boolean step(Turn turn, GuestState guest) {
        Migration open = guest.migration();
        boolean haveBothRunsEnded =
                open.stage() != Stage.PREPARING && guest.runners().isEmpty();
        if (haveBothRunsEnded) {
            return chooseVolume(turn, guest, open);
        }
        boolean canBeGivenUp = open.isBeforeSwitch() && open.failure() == null;
        Reason obstacle = canBeGivenUp ? obstacle(turn.state(), guest, open) : null;
        if (obstacle == null) {
            return false;
        }
        giveUp(turn, guest, obstacle);
        return true;
    }

    private static Reason obstacle(ClusterState state, GuestState guest, Migration open) {
        if (!guest.isWanted() || guest.move() == null || state.plans().stop() != null) {
            return Reason.of("move-dropped", "it is no longer to move");
        }
        if (guest.isDamagedOn(open.source().node())) {
            return StorageFaults.cause(guest, open.source().node());
        }
        if (!isLive(state, open.target())) {
            return Reason.of("target-gone", "%s is gone", open.target().node());
        }
        if (!state.node(open.target().node()).takesGuests()) {
            return Reason.of(
                    "target-closed",
                    "%s takes no guests any more",
                    open.target().node());
        }
        if (open.stage() == Stage.COPYING) {
            return guest.runners().contains(open.target())
                    ? null
                    : Reason.of(
                            "target-not-starting",
                            "it does not start on %s",
                            open.target().node());
        }
        return guest.phase() instanceof GuestPhase.Running
                ? null
                : Reason.of(
                        "source-not-running",
                        "it no longer runs on %s",
                        open.source().node());
    }

    private static boolean isLive(ClusterState state, Runner runner) {
        return state.node(runner.node()).isLive() && state.node(runner.node()).isActing(runner.incarnation());
    }

    /** Rule L3: once the target may have started, this only asks the source. */
    private static void giveUp(Turn turn, GuestState guest, Reason why) {
        if (guest.migration().stage() == Stage.PREPARING) {
            endOnSource(turn, guest, why, Fallback.STAY);
        } else {
            turn.decide(
                    Rule.PLACEMENT,
                    why,
                    text -> new MirrorEvent.MigrationChanged(
                            guest.name(), guest.migration().at(Stage.COPYING, text), null));
        }
    }

    public static Answer cancel(Turn turn, GuestState guest, String who) {
        if (guest.move() == null || !(guest.phase() instanceof GuestPhase.Running running)) {
            return Answer.no(Reason.of("no-move", "%s has no move that can be cancelled", guest.name()));
        }
        if (hasToLeave(turn.state(), guest.move(), running.runner())) {
            return Answer.no(Reason.of(
                    "move-required",
                    "%s has to leave %s; see 'status' for the reason",
                    guest.name(),
                    running.runner().node()));
        }
        if (guest.openMigration().filter(Migration::isBeforeSwitch).isPresent()) {
            giveUp(turn, guest, Reason.of("cancelled-by", "cancelled by %s", who));
        } else {
            dropMove(turn, Rule.OPERATOR, guest, Reason.of("cancelled-by", "cancelled by %s", who));
        }
        return Answer.yes(
                Reason.of("move-cancelled", "%s stays, unless it is switching over at this moment", guest.name()));
    }

    public static void onReport(Turn turn, GuestState guest, MigrationReport report) {
        Migration open = guest.migration();
        boolean isAboutOpenMigration =
                open != null && open.isBeforeSwitch() && open.target().epoch() == report.epoch();
        if (!isAboutOpenMigration) {
            return;
        }
        if (isFrom(open.source(), report)) {
            onSourceReport(turn, guest, open, report);
        } else if (isFrom(open.target(), report)) {
            stopTarget(turn, guest);
        }
    }

    private static boolean isFrom(Runner runner, MigrationReport report) {
        return runner.equals(new Runner(report.node(), report.incarnation(), runner.epoch()));
    }

    private static void onSourceReport(Turn turn, GuestState guest, Migration open, MigrationReport report) {
        if (report.outcome() != MigrationReport.Outcome.PREPARED) {
            Fallback fallback =
                    report.outcome() == MigrationReport.Outcome.IMPOSSIBLE ? Fallback.COLD_MOVE : Fallback.STAY;
            endOnSource(turn, guest, Reason.of("migration-refused", "%s", report.reason()), fallback);
        } else if (open.stage() == Stage.PREPARING) {
            startTarget(turn, guest, open);
        }
    }

    /** Rule L1. */
    private static void startTarget(Turn turn, GuestState guest, Migration open) {
        boolean mayStart = !turn.state().isHalted()
                && !open.doubted()
                && guest.isMirroredOn(open.target().node())
                && guest.runners().equals(List.of(open.source()));
        if (!mayStart) {
            endOnSource(turn, guest, Reason.of("no-start-now", "nothing may start at present"), Fallback.STAY);
            return;
        }
        change(turn, guest, open.at(Stage.COPYING, null));
        StartOrders.order(turn, guest, open.target(), false, open.source());
    }

    /** That run reports that it runs. If it is the target, the source has handed over. */
    public static void onRunning(Turn turn, GuestState guest, Runner runner) {
        Migration open = guest.migration();
        boolean isAwaitedTarget =
                open != null && open.stage() == Stage.COPYING && open.target().equals(runner);
        if (isAwaitedTarget && isCurrent(guest, runner)) {
            change(turn, guest, open.at(Stage.SWITCHED, null));
            turn.decide(Rule.OWN_REPORT, new GuestEvent.StartConfirmed(guest.name(), runner));
            if (guest.move() != null) {
                turn.decide(
                        Rule.OWN_REPORT,
                        Reason.of("migrated", "migrated live to %s", runner.node()),
                        text -> new GuestEvent.MoveEnded(guest.name(), true, text));
            }
        }
    }

    private static boolean isCurrent(GuestState guest, Runner runner) {
        return guest.lastWriter().epoch() <= runner.epoch() && guest.runners().contains(runner);
    }

    /** Rule L4: in the same turn in which a run may go on alone, the other volume ceases to count. */
    static void afterMirror(Turn turn, GuestState guest, Mirror mirror) {
        Migration open = guest.migration();
        if (open == null) {
            return;
        }
        if (open.stage() == Stage.COPYING && !mirror.takesWrites()) {
            endOnSource(turn, guest, mirror.description(), Fallback.STAY);
        } else if (open.stage() == Stage.SWITCHED && mirror.stage() != Mirror.Stage.SYNCING) {
            String keptVolume = open.target().node();
            turn.decide(
                    Rule.PLACEMENT,
                    new MirrorEvent.MigrationChanged(guest.name(), open.at(Stage.ENDED, null), keptVolume));
        }
    }

    /** The source has not handed over, and never will. A machine that has to leave is restarted elsewhere. */
    private static void endOnSource(Turn turn, GuestState guest, Reason reported, Fallback fallback) {
        Migration open = guest.migration();
        boolean wasGivenUp = open.failure() != null;
        Reason why = wasGivenUp ? Reason.of("migration-given-up", "%s", open.failure()) : reported;
        endAsFailed(turn, guest, why, open.source().node());
        stopTarget(turn, guest);
        Move move = guest.move();
        if (move != null) {
            boolean fallsBackToCold = fallback == Fallback.COLD_MOVE && !move.onlyLive() && !wasGivenUp;
            endLiveMove(turn, guest, why, fallsBackToCold || hasToLeave(turn.state(), move, open.source()));
        }
    }

    private static void endLiveMove(Turn turn, GuestState guest, Reason why, boolean goesCold) {
        if (goesCold) {
            turn.decide(
                    Rule.PLACEMENT,
                    new GuestEvent.MoveBegun(guest.name(), guest.move().asCold()));
        } else {
            dropMove(turn, Rule.PLACEMENT, guest, why);
        }
    }

    /** Ends the move with the guest where it was. */
    private static void dropMove(Turn turn, Rule rule, GuestState guest, Reason why) {
        turn.decide(rule, why, text -> new GuestEvent.MoveEnded(guest.name(), false, text));
    }

    private static boolean hasToLeave(ClusterState state, Move move, Runner source) {
        return move.purpose() == Move.Purpose.EVACUATION || isGoingDown(state, source);
    }

    private static boolean isGoingDown(ClusterState state, Runner source) {
        NodeState node = state.node(source.node());
        return node.shutdown() != null || state.plans().isLosingPower(node);
    }

    private static void stopTarget(Turn turn, GuestState guest) {
        if (guest.runners().contains(guest.migration().target())) {
            turn.decide(
                    Rule.PLACEMENT,
                    Reason.of("migration-target-stopped", "its live migration is given up"),
                    text -> GuestEvent.StopGuest.of(
                            guest.name(), guest.migration().target(), false, text));
        }
    }

    /** Both runs have ended, and either may have been the last. Both volumes are complete, and nothing else is. */
    private static boolean chooseVolume(Turn turn, GuestState guest, Migration open) {
        String writer = guest.lastWriter().node();
        List<String> holders = Stream.of(writer, open.otherThan(writer).node())
                .filter(guest.liveCopies()::contains)
                .filter(node -> node.equals(writer) || !open.doubted())
                .toList();
        Optional<String> live = holders.stream()
                .filter(node -> turn.state().node(node).isLive())
                .min(Comparator.comparing(guest::isDamagedOn));
        boolean areAllHoldersAway = live.isEmpty() && !holders.isEmpty();
        if (areAllHoldersAway && guest.isWanted() && !guest.lossAccepted()) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of(
                            "both-volumes-away",
                            "its newest volume is on %s; bring one back, or accept the loss",
                            Reason.join(" and ", holders)),
                    List.of());
        }
        MirrorRules.distrust(
                turn,
                guest,
                Reason.of(
                        "may-have-run-on-target",
                        "the machine may have run on %s",
                        open.target().node()));
        Reason why = Reason.of("ended-in-migration", "the machine ended meanwhile");
        endAsFailed(turn, guest, why, live.orElse(holders.isEmpty() ? writer : holders.getFirst()));
        if (guest.move() != null) {
            dropMove(turn, Rule.PLACEMENT, guest, why);
        }
        return true;
    }

    /** @param keptVolume the node whose volume counts from now on */
    private static void endAsFailed(Turn turn, GuestState guest, Reason why, String keptVolume) {
        turn.decide(
                Rule.PLACEMENT,
                why,
                text -> new MirrorEvent.MigrationChanged(
                        guest.name(), guest.migration().at(Stage.ENDED, text), keptVolume));
    }

    /** Records a stage that does not yet choose between the two volumes. */
    private static void change(Turn turn, GuestState guest, Migration next) {
        turn.decide(Rule.PLACEMENT, new MirrorEvent.MigrationChanged(guest.name(), next, null));
    }
}
