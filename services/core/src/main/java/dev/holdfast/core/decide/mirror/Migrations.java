package dev.holdfast.core.decide.mirror;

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
import dev.holdfast.core.mirror.Migration;
import dev.holdfast.core.mirror.Migration.Stage;
import dev.holdfast.core.mirror.Mirror;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Move;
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
    private Migrations() {}

    /** Whether its present move is a live one. */
    public static boolean isPossible(ClusterState state, GuestState guest, Runner runner) {
        return !guest.move().cold() && canMigrate(state, guest, runner);
    }

    /**
     * A run that has said anything of a mirror can have one. One that 0.2 or 0.1 started cannot, whichever rules are in force. A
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
        return state.hasRules(RulesVersion.V4) && state.settings().disarmed() && canMigrate(state, guest, runner)
                ? Optional.of(Reason.of(
                        "no-migration-while-disarmed",
                        "%s cannot migrate live while the cluster is disarmed; run 'arm' first, or 'guest switchover %s --cold' "
                                + "to restart it on another node",
                        guest.name(),
                        guest.name()))
                : Optional.empty();
    }

    public static boolean begin(Turn turn, GuestState guest, Runner source, String node) {
        Optional<Reason> refusal = refusal(turn.state(), guest, source);
        if (refusal.isPresent()) {
            endLiveMove(turn, guest, refusal.get(), hasToLeave(turn.state(), guest.move(), source));
            return true;
        }
        if (guest.runners().size() > 1 || guest.liveCopies().contains(node)) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of("earlier-run-remains", "it moves to %s once an earlier run is cleared away", node),
                    List.of());
        }
        Runner target = new Runner(
                node, turn.state().node(node).incarnation(), turn.state().epochs() + 1);
        return change(turn, guest, new Migration(source, target, Stage.PREPARING, null, false), null);
    }

    /** Why a drain waits for a person: it restarts no machine by itself, unless the node is going down. */
    public static Optional<Reason> failure(ClusterState state, GuestState guest, Runner runner) {
        return Optional.ofNullable(guest.migration())
                .filter(last -> last.source().equals(runner) && last.failure() != null)
                .filter(last -> isLive(state, last.target()) && !isGoingDown(state, runner))
                .map(last -> Reason.of(
                        "migration-failed",
                        "its live migration from %s to %s is given up: %s; run 'guest switchover %s', with "
                                + "--cold to restart it there",
                        last.source().node(),
                        last.target().node(),
                        last.failure(),
                        guest.name()))
                .or(() -> refusal(state, guest, runner).filter(_ -> !isGoingDown(state, runner)));
    }

    /** The next step of an open one; false if there is none. */
    public static boolean step(Turn turn, GuestState guest) {
        Migration open = guest.migration();
        if (open.stage() != Stage.PREPARING && guest.runners().isEmpty()) {
            return chooseVolume(turn, guest, open);
        }
        Reason obstacle = open.isBeforeSwitch() && open.failure() == null ? obstacle(turn.state(), guest, open) : null;
        return obstacle != null && giveUp(turn, guest, obstacle);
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
    private static boolean giveUp(Turn turn, GuestState guest, Reason why) {
        return guest.migration().stage() == Stage.PREPARING
                ? stays(turn, guest, why, false)
                : fail(turn, guest, Stage.COPYING, why, null);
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
            turn.decide(
                    Rule.OPERATOR,
                    Reason.of("cancelled-by", "cancelled by %s", who),
                    text -> new GuestEvent.MoveEnded(guest.name(), false, text));
        }
        return Answer.yes(
                Reason.of("move-cancelled", "%s stays, unless it is switching over at this moment", guest.name()));
    }

    public static void hear(Turn turn, GuestState guest, MigrationReport report) {
        Migration open = guest.migration();
        if (open == null || !open.isBeforeSwitch() || open.target().epoch() != report.epoch()) {
            return;
        }
        if (open.source()
                .equals(new Runner(
                        report.node(), report.incarnation(), open.source().epoch()))) {
            if (report.outcome() != MigrationReport.Outcome.PREPARED) {
                stays(
                        turn,
                        guest,
                        Reason.of("migration-refused", "%s", report.reason()),
                        report.outcome() == MigrationReport.Outcome.IMPOSSIBLE);
            } else if (open.stage() == Stage.PREPARING) {
                startTarget(turn, guest, open);
            }
        } else if (open.target().equals(new Runner(report.node(), report.incarnation(), report.epoch()))) {
            stopTarget(turn, guest);
        }
    }

    /** Rule L1. */
    private static void startTarget(Turn turn, GuestState guest, Migration open) {
        if (turn.state().isHalted()
                || open.doubted()
                || !guest.isMirroredOn(open.target().node())
                || !guest.runners().equals(List.of(open.source()))) {
            stays(turn, guest, Reason.of("no-start-now", "nothing may start at present"), false);
            return;
        }
        change(turn, guest, open.at(Stage.COPYING, null), null);
        StartOrders.order(turn, guest, open.target(), false, open.source());
    }

    /** That run says that it runs. If it is the target, the source has handed over. */
    public static void runs(Turn turn, GuestState guest, Runner runner) {
        Migration open = guest.migration();
        if (open != null
                && open.stage() == Stage.COPYING
                && open.target().equals(runner)
                && guest.lastWriter().epoch() <= runner.epoch()
                && guest.runners().contains(runner)) {
            change(turn, guest, open.at(Stage.SWITCHED, null), null);
            turn.decide(Rule.OWN_REPORT, new GuestEvent.StartConfirmed(guest.name(), runner));
            if (guest.move() != null) {
                turn.decide(
                        Rule.OWN_REPORT,
                        Reason.of("migrated", "migrated live to %s", runner.node()),
                        text -> new GuestEvent.MoveEnded(guest.name(), true, text));
            }
        }
    }

    /** Rule L4: in the same turn in which a run may go on alone, the other volume ceases to count. */
    static void afterMirror(Turn turn, GuestState guest, Mirror mirror) {
        Migration open = guest.migration();
        if (open != null && open.stage() == Stage.COPYING && !mirror.takesWrites()) {
            stays(turn, guest, mirror.description(), false);
        } else if (open != null && open.stage() == Stage.SWITCHED && mirror.stage() != Mirror.Stage.SYNCING) {
            change(turn, guest, open.at(Stage.ENDED, null), open.target().node());
        }
    }

    /** The source has not handed over, and never will. A machine that has to leave is restarted elsewhere. */
    private static boolean stays(Turn turn, GuestState guest, Reason reported, boolean isImpossible) {
        Migration open = guest.migration();
        Reason why = open.failure() == null ? reported : Reason.of("migration-given-up", "%s", open.failure());
        fail(turn, guest, Stage.ENDED, why, open.source().node());
        stopTarget(turn, guest);
        Move move = guest.move();
        if (move != null) {
            boolean leaves = isImpossible && !move.onlyLive() && open.failure() == null
                    || hasToLeave(turn.state(), move, open.source());
            endLiveMove(turn, guest, why, leaves);
        }
        return true;
    }

    private static void endLiveMove(Turn turn, GuestState guest, Reason why, boolean goesCold) {
        Move move = guest.move();
        if (goesCold) {
            turn.decide(
                    Rule.PLACEMENT,
                    new GuestEvent.MoveBegun(
                            guest.name(), new Move(move.purpose(), move.to(), true, 0, move.cause(), false)));
        } else {
            turn.decide(Rule.PLACEMENT, why, text -> new GuestEvent.MoveEnded(guest.name(), false, text));
        }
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
        if (live.isEmpty() && !holders.isEmpty() && guest.isWanted() && !guest.lossAccepted()) {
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
        fail(turn, guest, Stage.ENDED, why, live.orElse(holders.isEmpty() ? writer : holders.getFirst()));
        if (guest.move() != null) {
            turn.decide(Rule.PLACEMENT, why, text -> new GuestEvent.MoveEnded(guest.name(), false, text));
        }
        return true;
    }

    private static boolean fail(Turn turn, GuestState guest, Stage stage, Reason why, String kept) {
        turn.decide(
                Rule.PLACEMENT,
                why,
                text -> new MirrorEvent.MigrationChanged(
                        guest.name(), guest.migration().at(stage, text), kept));
        return true;
    }

    private static boolean change(Turn turn, GuestState guest, Migration next, String kept) {
        turn.decide(Rule.PLACEMENT, new MirrorEvent.MigrationChanged(guest.name(), next, kept));
        return true;
    }
}
