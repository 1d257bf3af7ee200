package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.simulator.invariant.VolumeChange;
import dev.holdfast.simulator.mutation.Parts;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.engine.Chance;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** One generation of a mirror between two lives. It carries one message at a time, and is silent for ever once one is lost. */
final class MirrorConnection {
    private static final long PATIENCE = 3 * Chance.SECOND;
    private static final int STALLS_ONCE_IN = 1000;

    private record Message(Runnable there, Runnable confirmed) {}

    final Life target;
    final MirrorLog log = new MirrorLog();
    private final Life source;
    private final StartGuest run;
    private final Deque<Message> waiting = new ArrayDeque<>();
    private long sentAt;
    private long firstCut = Long.MAX_VALUE;

    MirrorConnection(Life source, Life target, StartGuest run, long generation) {
        this.source = source;
        this.target = target;
        this.run = run;
        volume().logs.put(run.epoch() + "-" + generation, log);
        outliveSource();
    }

    /** On the target. */
    Volume volume() {
        return target.machine.disk.volume(run.guest());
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
        return Optional.ofNullable(source.world.committed().guests().get(run.guest()))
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
        sentAt = source.world.now();
        boolean stalls = source.world.chance.oneIn(STALLS_ONCE_IN);
        target.in(source.world.chance.millis(1, stalls ? 40_000 : 4), () -> {
            if (admit()) {
                message.there().run();
                source.in(source.world.chance.millis(1, 4), () -> confirm(message));
            }
        });
    }

    /** The last ping of a source that has died may be read much later (rule M8). */
    private void outliveSource() {
        if (source.isAtWork()) {
            target.in(5 * Chance.SECOND, this::outliveSource);
        } else {
            target.in(source.world.chance.millis(1, 40_000), this::admit);
        }
    }

    /** The target takes a message, if it may. */
    private boolean admit() {
        ReplicaFloor asked = new ReplicaFloor(run.epoch(), ReplicaFloor.Purpose.RECEIVE, target.incarnation());
        boolean isAdmitted = isOpen()
                && target.machine.diskHangs() <= 0
                && (target.replication.admitted(run.guest(), asked)
                        || source.world.parts.slips(Parts.Slip.MIRROR_OUTLIVES_FLOOR));
        if (isAdmitted) {
            source.world.invariants.volume(new VolumeChange.Receiving(run.guest(), target.machine.name, run.epoch()));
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
        return !source.machine.cutPeers.contains(target.machine);
    }

    boolean hasFailed() {
        return !waiting.isEmpty() && source.world.now() - sentAt > PATIENCE;
    }

    /** Forgets what it has not delivered. */
    void clear() {
        waiting.clear();
    }
}
