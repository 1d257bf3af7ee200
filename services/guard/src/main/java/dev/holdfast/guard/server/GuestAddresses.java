package dev.holdfast.guard.server;

import dev.holdfast.core.node.HostInterface;
import dev.holdfast.host.network.GuestAddress;
import dev.holdfast.host.network.InterfaceList;
import dev.holdfast.host.network.Interfaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Has the guests' addresses on this machine's interfaces, never longer than the guard is fed: the kernel is told when to
 * remove an address by itself, each accepted feed puts that off, and the death or standstill of the guard does not.
 * One thread does it all, which is not the guard's: whoever else changes the machine's network may make it wait.
 */
final class GuestAddresses {

    private static final Duration REMOVE_AGAIN = Duration.ofMillis(200);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(10);
    private static final Duration HALF_A_SECOND = Duration.ofMillis(500);
    /** An address that lasts over two minutes counts as the host's own, and so as a path between guards. */
    private static final int MOST_SECONDS = 100;

    private final Interfaces interfaces = new Interfaces();
    private final AddressFile file;
    private final Supplier<Duration> clock;
    private final Log log;
    private final List<Hold> held = new ArrayList<>();
    private final AtomicBoolean keeping = new AtomicBoolean();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("addresses").daemon().factory());
    /** When everything has to be gone; null while nothing may be there. */
    private volatile Duration deadline;

    GuestAddresses(Path runFolder, Supplier<Duration> clock, Log log) {
        this.file = new AddressFile(runFolder);
        this.clock = clock;
        this.log = log;
    }

    /** Removes what an earlier guard left: its guests are dead, or will be before anything starts. */
    void removeLeftOver() {
        try {
            for (GuestAddress address : file.read()) {
                if (interfaces.removeIfLimited(address)) {
                    log.say("removed " + address + ", which an earlier guard left");
                }
            }
            file.write(List.of());
        } catch (IOException cannot) {
            log.say("cannot remove the addresses of an earlier guard; the kernel will remove them: " + cannot.getMessage());
        }
    }

    /** The address of one run; null for none. If a file is named, the address waits for it. */
    AddressHold of(GuestAddress address, String after) {
        return address == null ? AddressHold.NONE : new Hold(address, after == null ? null : Path.of(after));
    }

    /** A feed was accepted: addresses may be there until then. */
    void keepUntil(Duration newDeadline) {
        deadline = newDeadline;
        if (keeping.compareAndSet(false, true)) {
            thread.execute(orEnd(() -> {
                keeping.set(false);
                keepAll();
            }));
        }
    }

    /** No address may be kept any longer; those that are there end at what was their deadline, or are released before. */
    void keepNoLonger() {
        deadline = null;
    }

    private void keepAll() {
        held.stream().filter(hold -> !hold.releasing).forEach(this::keep);
        List<Hold> kept = held.stream().filter(hold -> !hold.releasing && hold.trouble == null).toList();
        if (!kept.isEmpty()) {
            List<HostInterface> all = interfaceList();
            kept.forEach(hold -> announce(hold, all));
        }
    }

    /** Empty if it cannot be read: announcements then go on by their plan. */
    private static List<HostInterface> interfaceList() {
        try {
            return InterfaceList.read();
        } catch (IOException unknown) {
            return List.of();
        }
    }

    private void announce(Hold hold, List<HostInterface> all) {
        try {
            if (InterfaceList.lacksCarrier(all, hold.address.interfaceName())) {
                hold.announcements.restart();
            } else if (secondsLeft() > 0 && hold.announcements.take(clock.get())) {
                interfaces.announce(hold.address);
            }
        } catch (IOException cannot) {
            say(hold, "cannot be announced: " + cannot.getMessage());
        }
    }

    private void keep(Hold hold) {
        int seconds = secondsLeft();
        if (seconds == 0) {
            return;
        }
        try {
            if (interfaces.keep(hold.address, seconds)) {
                log.say(hold.address + " had gone and was added again");
                hold.announcements.restart();
            }
            if (secondsLeft() == 0) {
                // This thread stood still in between, and the kernel was told too late.
                interfaces.remove(hold.address);
            }
            hold.trouble = null;
        } catch (IOException cannot) {
            say(hold, "cannot be kept: " + cannot.getMessage());
        }
    }

    private void add(Hold hold) throws IOException {
        int seconds = secondsLeft();
        if (seconds == 0) {
            throw new IOException("the guard expired before " + hold.address + " could be added");
        }
        held.add(hold);
        try {
            file.write(addresses());
            interfaces.add(hold.address, seconds);
            log.say("added " + hold.address);
        } catch (IOException cannot) {
            held.remove(hold);
            throw cannot;
        }
    }

    /** The source of a live migration has the address until it hands over. */
    private void addWhenDue(Hold hold) {
        if (hold.releasing) {
            return;
        }
        try {
            if (Files.exists(hold.after)) {
                add(hold);
                return;
            }
        } catch (IOException cannot) {
            say(hold, "cannot be added: " + cannot.getMessage());
        }
        Duration pause = hold.trouble == null ? LOOK_AGAIN : REMOVE_AGAIN;
        thread.schedule(orEnd(() -> addWhenDue(hold)), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void remove(Hold hold) {
        try {
            if (held.contains(hold)) {
                interfaces.remove(hold.address);
                held.remove(hold);
                log.say("removed " + hold.address);
                // The kernel may have removed other addresses of its network along with it.
                keepAll();
                file.write(addresses());
            }
            hold.released = true;
        } catch (IOException cannot) {
            hold.released = !held.contains(hold);
            if (!hold.released) {
                say(hold, "cannot be removed: " + cannot.getMessage());
                thread.schedule(orEnd(() -> remove(hold)), REMOVE_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    private List<GuestAddress> addresses() {
        return held.stream().map(hold -> hold.address).toList();
    }

    /** Zero if the deadline is over. */
    private int secondsLeft() {
        Duration until = deadline;
        return until == null ? 0 : seconds(until.minus(clock.get()));
    }

    /**
     * What the kernel is told, which counts whole seconds and removes an address up to one more later: rounded, so that
     * it has gone before the log lets the guest start elsewhere, WD and a margin after the end of the lease. Rounded up
     * it would not be so with every WD that is allowed; rounded down one would lose a second to every delay.
     *
     * @return zero if nothing is left
     */
    static int seconds(Duration left) {
        return left.isPositive() ? Math.clamp(left.plus(HALF_A_SECOND).toSeconds(), 1, MOST_SECONDS) : 0;
    }

    /** What nobody expected ends the guard, as everywhere in it; this kind of thread would keep it to itself. */
    private static Runnable orEnd(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error unexpected) {
                Thread thread = Thread.currentThread();
                thread.getUncaughtExceptionHandler().uncaughtException(thread, unexpected);
            }
        };
    }

    private void say(Hold hold, String trouble) {
        if (!trouble.equals(hold.trouble)) {
            hold.trouble = trouble;
            log.say(hold.address + " " + trouble);
        }
    }

    /** One that is kept from when it is taken until it is released. */
    private final class Hold implements AddressHold {

        private final GuestAddress address;
        private final AnnouncementPlan announcements = new AnnouncementPlan();
        private final Path after;
        private String trouble;
        private volatile boolean releasing;
        private volatile boolean released;

        Hold(GuestAddress address, Path after) {
            this.after = after;
            this.address = address;
        }

        @Override
        public void take() throws IOException {
            if (after != null) {
                thread.execute(orEnd(() -> addWhenDue(this)));
                return;
            }
            try {
                thread.submit(() -> {
                    add(this);
                    return null;
                }).get();
            } catch (ExecutionException failed) {
                if (failed.getCause() instanceof IOException refused) {
                    throw refused;
                }
                throw new IOException("adding " + address + " failed: " + failed.getCause(), failed.getCause());
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while " + address + " was added", ending);
            }
        }

        @Override
        public void release() {
            if (!releasing) {
                releasing = true;
                thread.execute(orEnd(() -> remove(this)));
            }
        }

        @Override
        public boolean isReleased() {
            return released;
        }
    }
}
