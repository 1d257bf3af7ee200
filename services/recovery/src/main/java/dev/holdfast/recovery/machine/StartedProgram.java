package dev.holdfast.recovery.machine;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.recovery.facts.NodeFacts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The program of a guest that runs: how it is asked to end, and what its end means. */
public interface StartedProgram extends AutoCloseable {

    /**
     * Asks it to end in the way that it understands, and returns once it has ended.
     *
     * @param grace how long it may take
     * @param guard has the guard end it, with so much time between SIGTERM and SIGKILL
     */
    Answer<Exit> end(Duration grace, Function<Duration, Answer<Exit>> guard);

    /**
     * How it ended, for people.
     *
     * @param exit what the guard saw of it; {@code null} if it had ended before the guard was asked
     */
    String ending(Exit exit);

    /** Whether it shut down in order, though nobody asked it to. To be asked after {@link #ending}. */
    boolean hasShutDown(Exit exit);

    /** It has answered its probe, or refused it. */
    void answers();

    /** Why it stands still on this node, where that says more than what a probe finds; empty otherwise. */
    default Optional<String> standsStill() {
        return Optional.empty();
    }

    /** What has lately failed of its requests to its drives. */
    default List<DiskFault> faults() {
        return List.of();
    }

    /** While its writes fail or hang, a machine is not given time to shut down. Any thread may say it. */
    default void writesFail(boolean fail) {}

    /** Lets go of it, whether it runs or not. */
    @Override
    void close();

    /** Done once it runs here. The target of a live migration waits for its source first. */
    default CompletableFuture<Void> runs() {
        return CompletableFuture.completedFuture(null);
    }

    /** The one of the guest that was started so. */
    static StartedProgram of(StartGuest start, NodeFacts node) {
        MachineSockets sockets = MachineSockets.of(node.run(), start.guest());
        return start.spec().machine() == null
                ? new Plain()
                : new MachineRun(start.guest(), sockets, start.incoming() != null, new LastWrites(start, sockets, node.volumes()));
    }

    /** One that takes SIGTERM as the wish that it is. */
    final class Plain implements StartedProgram {

        private boolean answered;

        @Override
        public Answer<Exit> end(Duration grace, Function<Duration, Answer<Exit>> guard) {
            return guard.apply(grace);
        }

        @Override
        public String ending(Exit exit) {
            return exit == null ? "it had ended already" : exit.toString();
        }

        /** One that ends with 0 before it has answered has not started: it may have put itself into the background. */
        @Override
        public boolean hasShutDown(Exit exit) {
            return answered && new Exit(0, 0).equals(exit);
        }

        @Override
        public void answers() {
            answered = true;
        }

        @Override
        public void close() {
            // Nothing is held.
        }
    }
}
