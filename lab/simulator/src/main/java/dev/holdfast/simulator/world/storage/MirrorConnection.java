package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.mirror.MirrorState;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.simulator.invariant.VolumeChange;
import dev.holdfast.simulator.mutation.Parts;
import dev.holdfast.simulator.world.Machine;
import dev.holdfast.simulator.world.World;
import dev.holdfast.simulator.world.engine.Chance;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * One generation of a mirror between the mirror processes of two incarnations, which outlive their services. It carries one message at
 * a time, and is silent for ever once one is lost.
 */
final class MirrorConnection {
    private static final long PATIENCE = 3 * Chance.SECOND;
    private static final int STALLS_ONCE_IN = 1000;

    private record Message(Runnable there, Runnable confirmed) {}

    final MirrorState.Link link;
    final Machine target;
    final MirrorLog log = new MirrorLog();
    private final Machine source;
    private final World world;
    private final StartGuest run;
    private final Deque<Message> waiting = new ArrayDeque<>();
    private long sentAt;
    private long firstCut = Long.MAX_VALUE;

    /** Whether the mirror process at either end has died. */
    private boolean isEnded;

    MirrorConnection(Machine source, StartGuest run, MirrorState.Link link) {
        this.source = source;
        this.world = source.world;
        this.target = world.machine(link.node());
        this.link = link;
        this.run = run;
        volume().logs.put(run.epoch() + "-" + link.generation(), log);
        outliveSource();
    }

    long epoch() {
        return run.epoch();
    }

    void end() {
        isEnded = true;
    }

    /** The guard ends the mirror process with the guests. */
    private static boolean hasProcess(Machine machine, Incarnation incarnation) {
        return machine.guard != null
                && machine.guard.state().isGuarding()
                && machine.guard.state().newest().equals(incarnation);
    }

    private void inProcessOf(Machine machine, long nanos, Runnable event) {
        world.in(nanos, () -> {
            if (machine.suspendedUntil > world.now()) {
                inProcessOf(machine, machine.suspendedUntil - world.now(), event);
            } else if (!isEnded && hasProcess(machine, machine == source ? run.incarnation() : link.incarnation())) {
                event.run();
            }
        });
    }

    /** On the target. */
    Volume volume() {
        return target.disk.volume(run.guest());
    }

    void write(Content write, Runnable confirmed) {
        send(
                () -> {
                    log.append(write);
                    if (volume().twinOf == run.epoch() && isMigrating() && write.follows(volume().live)) {
                        volume().live = write;
                    }
                },
                confirmed);
    }

    /** A node stops feeding the volume of a live migration when it reads that this has ended. */
    private boolean isMigrating() {
        return Optional.ofNullable(world.committed().guests().get(run.guest()))
                .flatMap(GuestState::openMigration)
                .isPresent();
    }

    void cut(long sequence, Content before) {
        send(() -> log.cut(sequence, before), () -> firstCut = Math.min(firstCut, sequence));
    }

    boolean completes(Snapshot snapshot) {
        return snapshot.sequence() >= firstCut;
    }

    void send(Runnable there, Runnable confirmed) {
        waiting.add(new Message(there, confirmed));
        if (waiting.size() == 1) {
            transmit();
        }
    }

    private void transmit() {
        Message message = waiting.peek();
        sentAt = world.now();
        boolean stalls = world.chance.oneIn(STALLS_ONCE_IN);
        inProcessOf(target, world.chance.millis(1, stalls ? 40_000 : 4), () -> {
            if (admit()) {
                message.there().run();
                inProcessOf(source, world.chance.millis(1, 4), () -> confirm(message));
            }
        });
    }

    /** The last ping of a source that has died may be read much later (rule M8). */
    private void outliveSource() {
        if (hasProcess(source, run.incarnation())) {
            inProcessOf(target, 5 * Chance.SECOND, this::outliveSource);
        } else {
            inProcessOf(target, world.chance.millis(1, 40_000), this::admit);
        }
    }

    /** The target takes a message, if it may. */
    private boolean admit() {
        ReplicaFloor asked = new ReplicaFloor(run.epoch(), ReplicaFloor.Purpose.RECEIVE, link.incarnation());
        // A volume of a live migration is written by the services, so the session ends with them.
        isEnded |= volume().twinOf == run.epoch()
                && isMigrating()
                && !volume().twinWriter.isAtWork();
        boolean isAdmitted = isOpen()
                && target.diskHangs() <= 0
                && (Replication.admitted(target, run.guest(), asked)
                        || world.parts.slips(Parts.Slip.MIRROR_OUTLIVES_FLOOR));
        if (isAdmitted) {
            world.invariants.volume(new VolumeChange.Receiving(run.guest(), target.name, run.epoch()));
        }
        return isAdmitted;
    }

    private void confirm(Message message) {
        if (isOpen() && waiting.peek() == message) {
            waiting.poll();
            if (!waiting.isEmpty()) {
                transmit();
            }
            message.confirmed().run();
        }
    }

    boolean isOpen() {
        return !isEnded && !source.cutPeers.contains(target);
    }

    boolean hasFailed() {
        return !waiting.isEmpty() && world.now() - sentAt > PATIENCE;
    }

    /** Forgets what it has not delivered. */
    void clear() {
        waiting.clear();
    }
}
