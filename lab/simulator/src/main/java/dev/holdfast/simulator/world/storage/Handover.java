package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.migration.DepartureAction;
import dev.holdfast.core.migration.DepartureFacts;
import dev.holdfast.core.migration.DepartureState;
import dev.holdfast.core.migration.DepartureSteps;
import dev.holdfast.core.migration.TaskResult;
import dev.holdfast.core.mirror.MirrorFacts;
import dev.holdfast.core.mirror.Mirroring;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.simulator.mutation.Parts.Slip;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.engine.Chance;
import dev.holdfast.simulator.world.storage.MigrationChannel.Word;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The source's part of each live migration of one run: the product's {@link DepartureSteps} on a simulated node. */
final class Handover {
    private static final int IMPOSSIBLE_ONCE_IN = 20;

    private final MirroredRun run;
    private Runner target;
    private DepartureState state = new DepartureState.Left();
    private Supplier<TaskResult> task;
    private String givenUp;
    private MirroredRun.Order last;
    private MigrationChannel channel;
    private boolean holdsSnapshots;

    Handover(MirroredRun run) {
        this.run = run;
    }

    boolean holdsSnapshots() {
        return holdsSnapshots;
    }

    MirrorFacts.Role role() {
        if (!state.isOver()) {
            return state.needsMirror() && givenUp == null ? MirrorFacts.Role.NEEDS_MIRROR : MirrorFacts.Role.DEPARTING;
        }
        Reception reception = run.life.replication.receptions.get(run.start.guest());
        return reception != null && reception.isUnderWay(run.start.epoch())
                ? MirrorFacts.Role.ARRIVING
                : MirrorFacts.Role.NONE;
    }

    /** @param node null for any */
    void giveUp(String node, String why) {
        if (target != null && (node == null || node.equals(target.node()))) {
            givenUp = why;
        }
    }

    void departIfDue() {
        if (state.isOver() && run.known() != null) {
            DepartureSteps.due(run.known(), run.duty(), target).ifPresent(this::depart);
        }
    }

    private void depart(Runner to) {
        target = to;
        state = new DepartureState.Ordered();
        task = () -> TaskResult.PENDING;
        givenUp = null;
        last = null;
        channel = new MigrationChannel(run.life);
        look();
    }

    private void look() {
        GuestState guest = run.known();
        TaskResult result = task.get();
        DepartureFacts facts = new DepartureFacts(
                guest,
                target,
                result,
                givenUp,
                run.duty().generationTo(target.node()),
                run.follow(last),
                run.start.spec().machine().memoryBytes(),
                0);
        DepartureSteps.Step step = DepartureSteps.decide(state, facts, run.now());
        boolean waits = step.state().getClass() == state.getClass();
        state = step.state();
        if (!waits) {
            task = () -> TaskResult.DONE;
        }
        step.actions().forEach(this::carryOut);
        if (!state.isOver()) {
            run.life.in(run.life.world.chance.millis(1, waits ? 150 : 5), this::look);
        }
    }

    private void carryOut(DepartureAction action) {
        Chance chance = run.life.world.chance;
        switch (action) {
            case CHECK_MACHINE, TAKE_TURN, MEASURE -> {}
            case TAKE_LAST_SNAPSHOT -> require(run.isThere(), () -> last = run.order(target.node()));
            case PREPARE_TARGET -> require(run.isThere(), this::prepareTarget);
            case REPORT_PREPARED -> run.report(target.epoch(), Outcome.PREPARED, null);
            case COMPARE_TARGET -> {
                TaskResult verdict =
                        chance.oneIn(IMPOSSIBLE_ONCE_IN) ? TaskResult.impossible("another processor") : TaskResult.DONE;
                task = () -> channel.expect(Word.READY).isDone() ? verdict : channel.expect(Word.READY);
            }
            case SEND_MEMORY -> sendMemory(run.life.world.now() + chance.millis(1, 800));
            case SETTLE -> settle();
            case HAND_OVER -> handOver();
            case FOLLOW_TARGET -> {
                run.volume().twinOf = run.slips(Slip.SOURCE_LEFT_BEHIND) ? 0 : target.epoch();
                run.volume().twinWriter = run.life;
            }
            case END_MACHINE -> require(run.end(), () -> run.life.world.rule("L2_HANDED_OVER"));
            case SAY_RUN -> channel.say(Word.RUN);
            case HANG_UP -> channel.say(Word.CLOSED);
            case REPORT_IMPOSSIBLE ->
                run.report(target.epoch(), Outcome.IMPOSSIBLE, ((DepartureState.Refusing) state).reason());
            case REPORT_FAILURE ->
                run.report(
                        target.epoch(),
                        ((DepartureState.Stays) state).outcome(),
                        ((DepartureState.Stays) state).reason());
            case RESUME_MACHINE -> require(run.isThere(), () -> run.volume().isPaused = false);
            case RESUME_SNAPSHOTS -> holdsSnapshots = false;
        }
    }

    /** The task fails unless the machine is there. */
    private void require(boolean isThere, Runnable work) {
        if (isThere) {
            work.run();
        } else {
            task = () -> TaskResult.failed("the machine has ended");
        }
    }

    /** The mirror's connection carries the request, so the target's floor has to admit it. */
    private void prepareTarget() {
        MirrorConnection mirror = run.connection();
        MigrationChannel own = new MigrationChannel(run.life);
        Runner to = target;
        channel = own;
        last = null;
        holdsSnapshots = true;
        mirror.send(
                () -> {
                    Life there = mirror.target.life;
                    if (there != null && there.isAtWork()) {
                        Reception.begin(mirror, run.start.guest(), run.duty().run(), to, own.acceptedBy(there));
                    } else {
                        own.say(Word.CLOSED);
                    }
                },
                () -> {});
        task = () -> own.expect(Word.PREPARED);
    }

    private void sendMemory(long until) {
        run.volume().migration = target.epoch();
        task = () -> {
            if (!run.isThere() || channel.isCut()) {
                return TaskResult.failed("QEMU could not send its memory");
            }
            if (run.life.world.now() < until) {
                return TaskResult.PENDING;
            }
            run.volume().isPaused = true;
            channel.say(Word.MEMORY);
            return TaskResult.DONE;
        };
    }

    private void settle() {
        CompletableFuture<Void> flushed = new CompletableFuture<>();
        run.connection().send(() -> {}, () -> flushed.complete(null));
        task = () -> flushed.isDone() ? channel.expect(Word.LOADED) : TaskResult.PENDING;
    }

    private void handOver() {
        boolean linkWorks = run.isThere() && !run.connection().hasFailed();
        Mirroring.handOver(run.duty(), target.node(), state.generation(), linkWorks)
                .ifPresentOrElse(
                        this::handOver,
                        () -> task = () -> TaskResult.failed("its disks no longer reach " + target.node()));
    }

    private void handOver(Mirroring.Step step) {
        run.volume().handedOverUnder = run.start.epoch();
        run.take(step);
    }
}
