package dev.holdfast.recovery.machine;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.qemu.monitor.GuestAgent;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.Monitor;
import dev.holdfast.qemu.monitor.QemuMessage;
import dev.holdfast.recovery.StartedProgram;
import dev.holdfast.recovery.probe.MachineSigns;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a virtual machine, followed over QMP from its start to its end: nearly every end has exit code 0, only QEMU's
 * events tell them apart.
 */
public final class MachineRun implements StartedProgram, MachineSigns {

    private static final Logger LOG = LoggerFactory.getLogger(MachineRun.class);

    private static final Duration LOOK = Duration.ofMillis(50);
    /** A system that is still booting, or shows a dialog, swallows the power button. */
    private static final Duration PRESS_AGAIN = Duration.ofSeconds(5);
    private static final Duration PLUG_PULLED = Duration.ofSeconds(2);
    /** Its last event may be read after the guard has seen its end. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    /** About what a network of 1 Gbit/s carries: sending the memory takes no longer than saving it did. */
    private static final long SAVED_PER_SECOND = 100L << 20;
    private static final Duration SAVING_ENDS = Duration.ofSeconds(5);
    private static final Duration AGENT_ANSWERS = Duration.ofSeconds(30);

    /** The firmware resets a machine once more when it reboots. */
    private static final Duration SAME_RESET = Duration.ofSeconds(2);

    private static final String SAVED = "completed";
    private static final Set<String> ENDS_SAVING = Set.of(SAVED, "failed", "cancelled");

    private final String guest;
    private final MachineSockets sockets;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread follower;
    private final InputStream memory;
    private final Runnable beforeEnd;
    /** What became of saving its memory: the last status of QEMU's, or why it refused. */
    private volatile CompletableFuture<String> saving = new CompletableFuture<>();
    private volatile boolean awaitsMemory;
    private volatile boolean left;
    private volatile Monitor monitor;
    private final Ending ending = new Ending();
    private final FullDisk disk;
    private volatile String asked;
    private volatile boolean announced;
    private final DiskCounters counters = new DiskCounters();
    private final long followedAt = System.nanoTime();
    private final AtomicInteger resets = new AtomicInteger();
    private long resetAt = followedAt - SAME_RESET.toNanos();

    /** Begins to follow one that boots, or has been running; it need not be there yet. */
    public MachineRun(String guest, MachineSockets sockets) {
        this(guest, sockets, null);
    }

    /**
     * Begins to follow one that {@link MachineProgram#awaitingMemory waits for its memory}, and gives it that.
     *
     * @param memory closed in the end; null for none
     */
    public MachineRun(String guest, MachineSockets sockets, InputStream memory) {
        this(guest, sockets, memory, () -> { });
    }

    /** @param beforeEnd runs when it has shut down as it was asked to, or saved its memory, while QEMU is still there */
    public MachineRun(String guest, MachineSockets sockets, InputStream memory, Runnable beforeEnd) {
        this.beforeEnd = beforeEnd;
        this.guest = guest;
        this.sockets = sockets;
        this.memory = memory;
        this.awaitsMemory = memory != null;
        this.disk = new FullDisk(guest, () -> tell("the command to resume", Monitor::goOn));
        this.follower = Thread.ofPlatform().name("machine-" + guest).daemon().start(() -> follow(sockets));
    }

    private void follow(MachineSockets sockets) {
        try {
            while (monitor == null) {
                try {
                    monitor = new Monitor(sockets);
                } catch (IOException notYet) {
                    Thread.sleep(LOOK);
                }
            }
            monitor.follow(this::hear);
            ended.countDown();
        } catch (InterruptedException closed) {
            // Nobody wants to know any more.
        }
    }

    private void feed() {
        try (InputStream all = memory) {
            MemoryPipe.feed(all, sockets.memory());
        } catch (IOException cut) {
            // QEMU ends, as it does not get all of it, and the next start boots.
            LOG.warn("{}: its saved memory was not restored: {}", guest, cut.getMessage());
        }
    }

    private void hear(QemuMessage message) {
        message.error().ifPresent(why -> {
            LOG.warn("{}: QEMU refuses a command: {}", guest, why);
            saving.complete(why);
        });
        if (message.event().isEmpty()) {
            message.text("status").ifPresent(this::found);
        }
        ending.hear(message);
        counters.hear(message);
        switch (message.event().orElse("")) {
            case "SHUTDOWN", "GUEST_PANICKED" -> {
                if (!message.text("reason").orElse("").startsWith("host")) {
                    tell("a question", Monitor::askStatus);
                }
            }
            case "RESET" -> reset(message.text("reason").orElse(""));
            case "BLOCK_IO_ERROR" -> message.text("action").filter("stop"::equals).ifPresent(held -> disk.held());
            case "MIGRATION" -> {
                message.text("status").filter(ENDS_SAVING::contains).ifPresent(saving::complete);
                if (awaitsMemory && message.text("status").filter(SAVED::equals).isPresent()) {
                    // It has its memory and does not run: it stood still when it left.
                    tell("a question", Monitor::askStatus);
                }
            }
            case "RESUME" -> {
                disk.goesOn();
                if (awaitsMemory) {
                    awaitsMemory = false;
                    Thread.ofVirtual().name("wake-" + guest).start(this::wake);
                }
            }
            default -> { }
        }
    }

    private void reset(String reason) {
        if (System.nanoTime() - resetAt >= SAME_RESET.toNanos()) {
            resetAt = System.nanoTime();
            resets.incrementAndGet();
            LOG.info("{} restarts inside: {}", guest, reason);
        }
    }

    @Override
    public int resets() {
        return resets.get();
    }

    @Override
    public boolean isMoving() {
        return awaitsMemory && left(followedAt, PauseLog.LONGEST) > 0;
    }

    @Override
    public OptionalLong diskBytes() throws InterruptedException {
        return monitor == null
                ? OptionalLong.empty()
                : counters.read(() -> tell("a question", Monitor::askDiskCounters));
    }

    /** What it was doing when this began to follow it: whoever did so before may have ended in the middle of a move. */
    private void found(String status) {
        if (status.equals("inmigrate") && awaitsMemory) {
            // Not before: it is heard from here on when the machine runs.
            tell("the request for memory transfer events", Monitor::tellOfMemory);
            Thread.ofPlatform().name("memory-" + guest).daemon().start(this::feed);
        } else if (status.equals("inmigrate")) {
            LOG.warn("{} is stopped: the saved memory it waits for no longer exists", guest);
            pullPlug();
        } else if (status.equals("postmigrate")) {
            tell("the command to resume", Monitor::goOn);
        } else if (status.equals("shutdown") || status.equals("guest-panicked")) {
            beforeEnd.run();
            pullPlug();
        } else if (status.equals("io-error")) {
            disk.held();
        }
    }

    private void wake() {
        try {
            new GuestAgent(sockets).wake(InstantSource.system(), AGENT_ANSWERS);
        } catch (IOException failed) {
            LOG.warn("{} resumed from its saved memory, but its clock may be behind: {}", guest, failed.getMessage());
        }
    }

    /**
     * Saves its memory and ends it with that, without shutting it down. It runs until the last of its memory is written, and its
     * disks stand still from then on.
     *
     * @param memory takes it
     * @return false if that was not done in time; the machine then runs on
     */
    public boolean leave(OutputStream memory, Duration within) throws InterruptedException {
        long begun = System.nanoTime();
        if (monitor == null || awaitsMemory) {
            return false;
        }
        // What was refused before says nothing of this.
        saving = new CompletableFuture<>();
        disk.leaves(true);
        try (MemoryPipe pipe = new MemoryPipe(sockets.memory(), memory)) {
            tell("the command to save its memory", qemu -> qemu.saveMemory(sockets.memory(), SAVED_PER_SECOND));
            String outcome = outcome(within);
            if (outcome.isEmpty()) {
                tell("the command to stop saving its memory", Monitor::cancelSaving);
                outcome = outcome(SAVING_ENDS);
            }
            if (!outcome.equals(SAVED)) {
                throw new IOException(outcome.isEmpty() || outcome.equals("cancelled")
                        ? "it takes longer than " + DurationText.of(within) : outcome);
            }
            pipe.awaitEnd(SAVING_ENDS);
        } catch (IOException failed) {
            LOG.info("{} is shut down, as its memory is not saved: {}", guest, failed.getMessage());
            tell("the command to resume", qemu -> {
                qemu.cancelSaving();
                qemu.goOn();
            });
            disk.leaves(false);
            return false;
        }
        left = true;
        asked = "its memory was saved within " + DurationText.of(since(begun));
        beforeEnd.run();
        pullPlug();
        await(PLUG_PULLED.toNanos());
        return true;
    }

    /** Empty if there is none by then. */
    private String outcome(Duration within) throws InterruptedException {
        try {
            return saving.get(within.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException notYet) {
            return "";
        } catch (ExecutionException never) {
            throw new IllegalStateException(never);
        }
    }

    private static Duration since(long begun) {
        return Duration.ofMillis((System.nanoTime() - begun) / 100_000_000 * 100);
    }

    @Override
    public Answer<Exit> end(Duration grace, Function<Duration, Answer<Exit>> guard) {
        if (left) {
            return guard.apply(Duration.ZERO);
        }
        long begun = System.nanoTime();
        try {
            while (left(begun, grace) > 0 && ended.getCount() > 0) {
                pressPowerButton();
                await(Math.min(left(begun, grace), PRESS_AGAIN.toNanos()));
            }
            Duration took = since(begun);
            if (ended.getCount() == 0) {
                asked = "it shut down cleanly within " + DurationText.of(took);
            } else {
                asked = "it did not shut down within " + DurationText.of(grace) + " of the power button, and its power was cut";
                LOG.warn("{}: {}", guest, asked);
                pullPlug();
                await(PLUG_PULLED.toNanos());
            }
        } catch (InterruptedException serviceEnds) {
            // The machine runs on, and whoever takes this service's place is asked again.
            Thread.currentThread().interrupt();
            return new Answer.Refused<>(Refusal.CONNECTION_LOST, "the service ended while " + guest + " shut down");
        }
        return guard.apply(Duration.ZERO);
    }

    private static long left(long begun, Duration grace) {
        return grace.toNanos() - (System.nanoTime() - begun);
    }

    private void await(long nanos) throws InterruptedException {
        ended.await(nanos, TimeUnit.NANOSECONDS);
    }

    private void pressPowerButton() {
        tell("the power button", qemu -> {
            qemu.stayAfterShutdown();
            qemu.powerButton();
        });
    }

    private void pullPlug() {
        tell("the plug", Monitor::quit);
    }

    private interface Command {
        void to(Monitor qemu) throws IOException;
    }

    private void tell(String what, Command command) {
        Monitor qemu = monitor;
        if (qemu != null) {
            try {
                command.to(qemu);
            } catch (IOException gone) {
                LOG.info("{}: {} did not reach QEMU: {}", guest, what, gone.getMessage());
            }
        }
    }

    @Override
    public String ending(Exit exit) {
        if (asked != null) {
            return asked;
        }
        try {
            if (monitor != null) {
                await(LAST_WORDS.toNanos());
            }
        } catch (InterruptedException serviceEnds) {
            Thread.currentThread().interrupt();
        }
        return awaitsMemory
                ? "its saved memory was not restored, so it boots next" + (exit == null ? "" : " (QEMU: " + exit + ")")
                : ending.text(exit);
    }

    @Override
    public boolean hasShutDown(Exit exit) {
        return ending.isShutdown();
    }

    @Override
    public Optional<String> standsStill() {
        return disk.reason();
    }

    @Override
    public void answers() {
        if (!announced) {
            announced = true;
            tell("the announcement", Monitor::announce);
        }
    }

    @Override
    public void close() {
        follower.interrupt();
        disk.close();
        for (Closeable each : Stream.of(monitor, memory).filter(Objects::nonNull).toList()) {
            try {
                each.close();
            } catch (IOException closedAlready) {
                LOG.debug("{}: {}", guest, closedAlready.getMessage());
            }
        }
    }
}
