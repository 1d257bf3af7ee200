package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.mirror.Migration;
import dev.holdfast.core.mirror.Mirror;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.simulator.mutation.Parts.Slip;
import dev.holdfast.simulator.world.Chance;
import java.util.Optional;

/** What one run does in a live migration, as its source or its target. */
final class Handover {
    private static final long PATIENCE = 10 * Chance.SECOND;

    private enum Step {
        NONE,
        MIRRORING,
        PREPARING,
        PREPARED,
        SENDING
    }

    private final MirroredRun run;
    private Step step = Step.NONE;
    private Runner target;
    private MirrorConnection connection;
    private long until;
    private boolean hasArrived;
    private boolean isOrphan;

    Handover(MirroredRun run) {
        this.run = run;
    }

    boolean holdsSnapshots() {
        return step.compareTo(Step.PREPARING) >= 0 || run.start.incoming() != null && !run.isRecorded();
    }

    /** @param known the guest as this node has read it; null for not at all */
    void step(GuestState known) {
        if (run.start.incoming() != null && !hasArrived) {
            awaitSource();
            return;
        }
        Optional<Migration> open = Optional.ofNullable(known)
                .flatMap(GuestState::openMigration)
                .filter(each -> each.source().epoch() == run.start.epoch() && each.failure() == null);
        if (step == Step.NONE) {
            open.filter(each -> !each.target().equals(target)).ifPresent(this::begin);
        } else if (open.filter(each -> each.target().equals(target)).isEmpty()
                || run.life.world.now() > until
                || step != Step.MIRRORING && run.open() != connection) {
            giveUp();
        } else if (step == Step.MIRRORING && known.isMirroredOn(target.node())) {
            prepare(known.mirror());
        } else if (step == Step.PREPARED) {
            send();
        }
    }

    private void begin(Migration migration) {
        target = migration.target();
        step = Step.MIRRORING;
        until = run.life.world.now() + PATIENCE;
    }

    private void giveUp() {
        step = Step.NONE;
        run.volume().isPaused = false;
        report(target.epoch(), run.life.world.chance.oneIn(4) ? Outcome.IMPOSSIBLE : Outcome.FAILED);
    }

    private void prepare(Mirror recorded) {
        MirrorConnection used = run.open();
        if (used == null || used.volume().logs.get(recorded.epoch() + "-" + recorded.generation()) != used.log) {
            return;
        }
        connection = used;
        step = Step.PREPARING;
        Runner to = target;
        Volume there = used.volume();
        used.send(
                () -> {
                    if (there.live == null && isAt(Step.PREPARING, to)) {
                        there.migration = to.epoch();
                        there.live = used.log.replayOnto(there.newest(), run.start.epoch());
                        there.origin = new Volume.Origin(
                                to.epoch(),
                                to.incarnation(),
                                there.newest().snapshot().id());
                        there.twinOf = run.start.epoch();
                    }
                },
                () -> {
                    if (there.migration == to.epoch() && isAt(Step.PREPARING, to)) {
                        step = Step.PREPARED;
                        report(to.epoch(), Outcome.PREPARED);
                    }
                });
    }

    private boolean isAt(Step expected, Runner to) {
        return step == expected && target.equals(to);
    }

    private void send() {
        Runner to = target;
        MirroredRun next = connection.target.replication.machine(run.start.guest(), to.epoch());
        if (next != null && next.isThere() && next.connect(run.start.node(), run.start.incarnation())) {
            step = Step.SENDING;
            run.volume().migration = to.epoch();
            run.life.in(run.life.world.chance.millis(1, 800), () -> pause(to, next));
        }
    }

    private void pause(Runner to, MirroredRun next) {
        if (isAt(Step.SENDING, to) && run.isThere()) {
            run.volume().isPaused = true;
            connection.send(
                    () -> {
                        if (run.life.world.parts.slips(Slip.RUNS_BESIDE_SOURCE)) {
                            next.handover.takeOver();
                        }
                    },
                    () -> handOver(to, next));
        }
    }

    private void handOver(Runner to, MirroredRun next) {
        if (isAt(Step.SENDING, to)
                && run.open() == connection
                && run.isThere()
                && run.life.machine.guard.guests().crash(run.start.guest())) {
            run.life.world.rule("L2_HANDED_OVER");
            run.volume().twinOf = run.life.world.parts.slips(Slip.SOURCE_LEFT_BEHIND) ? 0 : to.epoch();
            next.life.in(run.life.world.chance.millis(1, 100), () -> {
                if (connection.isOpen()) {
                    next.handover.takeOver();
                }
            });
        }
    }

    private void takeOver() {
        if (!isOrphan && run.isThere() && run.life.machine.guard.guests().resume(run.start.guest())) {
            hasArrived = true;
            run.sayFirst();
        }
    }

    private void awaitSource() {
        until = until == 0 ? run.life.world.now() + PATIENCE : until;
        if (!isOrphan && run.life.world.now() > until) {
            isOrphan = true;
            report(run.start.epoch(), Outcome.FAILED);
        }
    }

    private void report(long epoch, Outcome outcome) {
        run.life.replicaReports.file(new ReplicaReport.MigrationReport(
                run.start.guest(),
                run.start.node(),
                run.start.incarnation(),
                epoch,
                outcome,
                outcome == Outcome.PREPARED ? null : "simulated"));
    }
}
