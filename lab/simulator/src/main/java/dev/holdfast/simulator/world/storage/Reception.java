package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.migration.ArrivalAction;
import dev.holdfast.core.migration.ArrivalFacts;
import dev.holdfast.core.migration.ArrivalState;
import dev.holdfast.core.migration.ArrivalSteps;
import dev.holdfast.core.migration.TaskResult;
import dev.holdfast.core.mirror.Mirroring;
import dev.holdfast.core.node.Runner;
import dev.holdfast.simulator.mutation.Parts.Slip;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.storage.MigrationChannel.Word;
import java.util.function.Supplier;

/** The target's part of one live migration: the product's {@link ArrivalSteps} on a simulated node. */
final class Reception {
    private final MirrorConnection mirror;
    private final Life life;
    private final String guest;
    private final Runner source;
    private final Runner target;
    private final MigrationChannel channel;
    private ArrivalState state;
    private Supplier<TaskResult> task = () -> TaskResult.PENDING;

    private Reception(MirrorConnection mirror, String guest, Runner source, Runner target, MigrationChannel channel) {
        this.mirror = mirror;
        this.life = mirror.target.life;
        this.guest = guest;
        this.source = source;
        this.target = target;
        this.channel = channel;
        this.state = new ArrivalState.Asked(life.machine.clock.witness());
    }

    static void begin(MirrorConnection mirror, String guest, Runner source, Runner target, MigrationChannel channel) {
        Reception earlier = mirror.target.life.replication.receptions.get(guest);
        if (earlier != null && !earlier.state.isOver()) {
            channel.say(Word.CLOSED);
            return;
        }
        Reception reception = new Reception(mirror, guest, source, target, channel);
        mirror.target.life.replication.receptions.put(guest, reception);
        reception.look();
    }

    boolean isUnderWay(long epoch) {
        return target.epoch() == epoch && !state.isOver();
    }

    private void look() {
        MirroredRun run = life.replication.machine(guest, target.epoch());
        ArrivalFacts facts = new ArrivalFacts(
                life.machine.hearsLog() ? life.world.committed().guests().get(guest) : null,
                source,
                target,
                task.get(),
                run == null ? ArrivalFacts.Start.NOT_ORDERED : ArrivalFacts.Start.AWAITS_MEMORY,
                channel.isCut());
        ArrivalSteps.Step step = ArrivalSteps.decide(state, facts, life.machine.clock.witness());
        boolean waits = step.state() == state;
        state = step.state();
        step.actions().forEach(action -> carryOut(action, run));
        if (!state.isOver()) {
            life.in(life.world.chance.millis(1, waits ? 150 : 5), this::look);
        }
    }

    private void carryOut(ArrivalAction action, MirroredRun run) {
        switch (action) {
            case PREPARE_VOLUME -> finish(prepare(mirror.volume()), "another volume of it is in the way");
            case SAY_PREPARED -> channel.say(Word.PREPARED);
            case MIRROR_TO_SOURCE -> {
                Mirroring.awaitArrival(run.duty(), run.now())
                        .filter(_ -> run.isThere())
                        .ifPresent(run::take);
                finish(run.connection() != null, "its source is unreachable");
            }
            case LOAD_MEMORY -> {
                channel.say(Word.READY);
                task = () -> run.isThere()
                        ? channel.expect(Word.MEMORY)
                        : TaskResult.failed("QEMU has not taken the memory");
            }
            case AWAIT_WORD -> {
                run.volume().loadedUnder = target.epoch();
                channel.say(Word.LOADED);
                task = () -> run.slips(Slip.RUNS_BESIDE_SOURCE) ? TaskResult.DONE : channel.expect(Word.RUN);
            }
            case RUN_MACHINE -> {
                run.volume().arrivedUnder = target.epoch();
                boolean runs = run.isThere() && life.machine.guard.guests().resume(guest);
                // As the product does, even if the machine has ended meanwhile.
                run.take(Mirroring.arrive(run.duty(), run.now()));
                finish(runs, "the machine has ended");
            }
            case REFUSE -> channel.say(Word.CLOSED);
        }
    }

    private void finish(boolean isDone, String otherwise) {
        task = () -> isDone ? TaskResult.DONE : TaskResult.failed(otherwise);
    }

    private boolean prepare(Volume there) {
        if (there.live != null || there.newest() == null) {
            return false;
        }
        there.migration = target.epoch();
        there.live = mirror.log.replayOnto(there.newest(), source.epoch());
        there.origin = new Volume.Origin(
                target.epoch(), target.incarnation(), there.newest().snapshot().id());
        there.twinOf = source.epoch();
        there.twinWriter = life;
        return true;
    }
}
