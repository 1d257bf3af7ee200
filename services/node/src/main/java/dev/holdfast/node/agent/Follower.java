package dev.holdfast.node.agent;

import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a service of the node work for one incarnation after the other. Which one is present it hears from the guard, where
 * heartbeat says so; so the service may run in heartbeat's process or in one of its own, and may end and come back while
 * the incarnation lasts.
 */
public final class Follower implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Follower.class);
    private static final Duration AGAIN = Duration.ofMillis(250);
    private static final Duration END_WITHIN = Duration.ofSeconds(15);

    /** What is followed. */
    @FunctionalInterface
    public interface Service {

        /**
         * Begins to work for an incarnation.
         *
         * @param guard the connection to ask; closed after the work
         * @throws IOException if it cannot yet: it is asked again while that incarnation is present
         */
        Work begin(PresentIncarnation present, GuardClient guard) throws IOException;
    }

    /** The service at work for one incarnation. */
    public interface Work extends AutoCloseable {

        /** News of the guard: nothing of the guest is left. */
        default void guestExited(Reply.GuestExited news) {}

        /**
         * The node is being stopped. Every service hears it, and only recovery may answer.
         *
         * @return true if it has ended all guests: they are dead, and the log knows
         */
        boolean nodeStops(String why) throws InterruptedException;

        @Override
        void close();
    }

    private final Path run;
    private final String role;
    private final Service service;
    private final Thread thread;
    private volatile boolean closing;
    private volatile boolean working;

    /**
     * @param run folder that names the guard's endpoint
     * @param role name of the service
     */
    public Follower(Path run, String role, Service service) {
        this.run = run;
        this.role = role;
        this.service = service;
        this.thread = Thread.ofPlatform().name(role).unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    /** Whether it works for an incarnation now. */
    public boolean isWorking() {
        return working;
    }

    private void run() {
        while (!closing) {
            Connection connection = new Connection();
            try (GuardClient guard = GuardClient.connect(run, role, connection)) {
                connection.follow(guard);
            } catch (IOException | RuntimeException notYet) {
                LOG.debug("Service {} cannot reach the guard, retrying: {}", role, notYet.toString());
            } catch (InterruptedException closed) {
                return;
            }
            try {
                Thread.sleep(AGAIN);
            } catch (InterruptedException closed) {
                return;
            }
        }
    }

    /** Ends the work; guests go on. */
    @Override
    public void close() {
        closing = true;
        thread.interrupt();
        try {
            thread.join(END_WITHIN);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** One connection to the guard, and what is present as far as it says. */
    private final class Connection implements GuardListener {

        private PresentIncarnation present;
        private boolean heard;
        private boolean lost;
        private volatile GuardClient guard;
        private volatile Work work;
        /** Exits that were heard while the service began. It may have seen those guests alive. */
        private List<Reply.GuestExited> earlyExits;

        void follow(GuardClient connected) throws InterruptedException {
            guard = connected;
            // What changes meanwhile is heard as news, and is newer than this answer.
            Optional<PresentIncarnation> first = connected.present().orThrow();
            synchronized (this) {
                present = heard ? present : first.orElse(null);
            }
            while (!isLost()) {
                PresentIncarnation next = awaitPresent();
                if (next != null) {
                    workFor(next);
                }
            }
        }

        private synchronized PresentIncarnation awaitPresent() throws InterruptedException {
            while (present == null && !lost) {
                wait();
            }
            return lost ? null : present;
        }

        private void workFor(PresentIncarnation incarnation) throws InterruptedException {
            keepExits();
            try (Work begun = service.begin(incarnation, guard)) {
                LOG.info("Service {} started for incarnation {}", role, incarnation.incarnation());
                handExitsTo(begun);
                working = true;
                awaitOther(incarnation);
            } catch (IOException | RuntimeException notYet) {
                LOG.info("Service {} cannot start for incarnation {} yet, retrying: {}", role, incarnation.incarnation(),
                        notYet.toString());
                Thread.sleep(AGAIN);
            } finally {
                working = false;
                work = null;
            }
        }

        private synchronized void keepExits() {
            earlyExits = new ArrayList<>();
        }

        private synchronized void handExitsTo(Work begun) {
            work = begun;
            earlyExits.forEach(begun::guestExited);
            earlyExits = null;
        }

        private synchronized void awaitOther(PresentIncarnation than) throws InterruptedException {
            while (than.equals(present) && !lost) {
                wait();
            }
        }

        private synchronized boolean isLost() {
            return lost;
        }

        @Override
        public synchronized void present(PresentIncarnation next) {
            heard = true;
            present = next;
            notifyAll();
        }

        @Override
        public synchronized void connectionLost(String why) {
            lost = true;
            notifyAll();
        }

        @Override
        public synchronized void guestExited(Reply.GuestExited news) {
            Work at = work;
            if (at != null) {
                at.guestExited(news);
            } else if (earlyExits != null) {
                earlyExits.add(news);
            }
        }

        /** In a thread of its own: the end of guests is news too. */
        @Override
        public void guestsToEnd(Reply.GuestsToEnd news) {
            Work at = work;
            if (at != null) {
                Thread.ofPlatform().name(role + "-end").daemon().start(() -> endGuests(at, news));
            }
        }

        private void endGuests(Work of, Reply.GuestsToEnd news) {
            try {
                if (of.nodeStops(news.why())) {
                    guard.guestsEnded(news.incarnation());
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
