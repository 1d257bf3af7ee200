package dev.holdfast.recovery;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Move;
import dev.holdfast.qemu.command.Likeness;
import dev.holdfast.qemu.monitor.MemoryFolder;
import dev.holdfast.recovery.machine.MachineRun;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a virtual machine that people move take its memory along, where that is faster than a boot. Whatever is in doubt, it is
 * shut down and boots: before it is stopped that costs nothing; afterwards its disks are as after a loss of power.
 *
 * @param memories of this node
 * @param target whether another node can go on with one
 */
public record MemoryMoves(MemoryFolder memories, Target target) {

    private static final Logger LOG = LoggerFactory.getLogger(MemoryMoves.class);

    /** Asks another node. */
    @FunctionalInterface
    public interface Target {

        /**
         * Why the memory is better not sent there; empty if it can go on there.
         *
         * @param bytes it has at most
         */
        Optional<String> refusal(String node, MemoryFolder.Label label, long bytes);
    }

    /** How long a machine may take to save its memory; if it does not, it is shut down as ever. */
    static Duration limit(GuestSpec spec) {
        return spec.stopGrace().dividedBy(8);
    }

    /** Nobody is left who knows what is here of moves before. */
    void begin() {
        try {
            memories.forgetAll();
        } catch (IOException failed) {
            LOG.warn("cannot remove saved memory in {}: {}", memories.folder(), failed.getMessage());
        }
    }

    /**
     * Another node was told to start the guest: a memory that is still here is of a move that did not come about. Orders are read
     * one after the other, so none that follows finds it.
     */
    void startsElsewhere(String guest) {
        try {
            memories.forget(guest);
        } catch (IOException failed) {
            LOG.warn("cannot remove old saved memory of {} in {}: {}", guest, memories.folder(), failed.getMessage());
        }
    }

    /**
     * Deletes the memories of guests that are to stand still by now, or that nobody knows any more: their moves are over, and no
     * start elsewhere follows.
     *
     * @param known a guest as the log shows it; empty if there is none
     */
    void tidy(Function<String, Optional<GuestState>> known) {
        try {
            for (String guest : memories.guests()) {
                if (known.apply(guest).filter(GuestState::isWanted).isEmpty()) {
                    LOG.info("{} does not go on elsewhere: its memory is deleted", guest);
                    memories.forget(guest);
                }
            }
        } catch (IOException | UncheckedIOException failed) {
            LOG.warn("cannot remove old saved memory in {}: {}", memories.folder(), failed.getMessage());
        }
    }

    /**
     * Saves the memory of a machine that is stopped for a planned move, and ends it.
     *
     * @param known the guest as the log shows it
     * @return false if it runs on and is to be shut down
     */
    boolean save(
            StopGuest order, StartGuest present, Likeness likeness, MachineRun run, Function<String, Optional<GuestState>> known) {
        Optional<String> to = order.failing() ? Optional.empty() : Move.plannedTarget(order.reason());
        MachineSpec machine = present.spec().machine();
        // Without an agent its clock would stay late by the time of the move.
        if (to.isEmpty() || likeness == null || !machine.agent()) {
            return false;
        }
        MemoryFolder.Label label =
                new MemoryFolder.Label(order.guest(), order.epoch(), likeness.host(), likeness.machine());
        Optional<GuestState> unchanged = known.apply(order.guest()).filter(guest -> machine.equals(guest.spec().machine()));
        try {
            Optional<String> obstacle = unchanged.isEmpty()
                    ? Optional.of("its specification has changed since it was started")
                    : targets(unchanged.get(), order, to.get())
                            .flatMap(node -> target.refusal(node, label, machine.memoryBytes()).stream()).findFirst();
            if (obstacle.isPresent()) {
                LOG.info("{} is shut down and boots on {}: {}", order.guest(), to.get(), obstacle.get());
                return false;
            }
            return save(label, machine, run, limit(present.spec()));
        } catch (IOException | RuntimeException failed) {
            // Whatever it is: the stop has to go on.
            LOG.warn("{} is shut down, as its memory cannot be saved: {}", order.guest(), failed.toString());
            return false;
        } catch (InterruptedException serviceEnds) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Unless somebody named the node, it is chosen anew once the machine has ended: any that has its data may get it. */
    private static Stream<String> targets(GuestState guest, StopGuest order, String likeliest) {
        boolean isNamed = guest.move() != null && guest.move().to() != null;
        Stream<String> others = guest.replicas().keySet().stream()
                .filter(node -> !isNamed && !node.equals(order.node()) && guest.spec().allows(node));
        return Stream.concat(Stream.of(likeliest), others).distinct();
    }

    private boolean save(MemoryFolder.Label label, MachineSpec machine, MachineRun run, Duration within)
            throws IOException, InterruptedException {
        boolean saved = false;
        try (OutputStream memory = memories.save(label, machine.memoryBytes())) {
            saved = run.leave(memory, within);
        } finally {
            if (!saved) {
                memories.forget(label.guest());
            }
        }
        return saved;
    }

    /** The machine that saved its memory is dead: it can be sent. */
    void saved(String guest) {
        try {
            memories.saved(guest);
        } catch (IOException failed) {
            LOG.warn("the memory of {} is lost, and it boots: {}", guest, failed.getMessage());
        }
    }

    /** The memory that a machine goes on with that is about to be started; none is here any more when this returns. */
    Optional<InputStream> take(StartGuest order, Likeness likeness, GuestVolumes volumes) {
        try {
            if (likeness == null) {
                memories.forget(order.guest());
                return Optional.empty();
            }
            String snapshot =
                    order.newVolume() ? null : volumes.promoted(order.spec().storageName(), order.epoch()).orElse(null);
            return memories.take(order.guest(), snapshot, likeness.host(), likeness.machine());
        } catch (IOException | RuntimeException unusable) {
            LOG.warn("{} boots: {}", order.guest(), unusable.toString());
            return Optional.empty();
        }
    }
}
