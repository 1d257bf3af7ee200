package dev.holdfast.recovery.machine;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.qemu.monitor.GuestAgent;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.Monitor;
import dev.holdfast.qemu.monitor.QemuMessage;
import dev.holdfast.recovery.probe.MachineSigns;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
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
    /** To stand still, and for what is done before its end. */
    private static final Duration PAUSED = Duration.ofSeconds(8);
    /** Its last event may be read after the guard has seen its end. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);


    /** The firmware resets a machine once more when it reboots. */
    private static final Duration SAME_RESET = Duration.ofSeconds(2);


    private final String guest;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread follower;
    private final Runnable beforeEnd;
    private final MachineSockets sockets;
    private final CompletableFuture<Void> runs = new CompletableFuture<>();
    private volatile Monitor monitor;
    private final Ending ending = new Ending();
    private final FullDisk disk;
    private final GuestClock clock;
    private boolean isEnding;
    private volatile String asked;
    private volatile boolean announced;
    private volatile boolean writesFail;
    private volatile boolean isBeingCut;
    private final DiskErrors errors = new DiskErrors(System::nanoTime);
    private final DiskCounters counters = new DiskCounters();
    private final long followedAt = System.nanoTime();
    private final AtomicInteger resets = new AtomicInteger();
    private long resetAt = followedAt - SAME_RESET.toNanos();

    /** Begins to follow one that boots, or has been running; it need not be there yet. */
    public MachineRun(String guest, MachineSockets sockets) {
        this(guest, sockets, false, () -> { });
    }

    /**
     * @param incoming whether it waits for the source of a live migration, or did
     * @param beforeEnd runs when it writes no more, while QEMU is still there; not if it is killed, or its writes fail
     */
    public MachineRun(String guest, MachineSockets sockets, boolean incoming, Runnable beforeEnd) {
        this.beforeEnd = beforeEnd;
        this.guest = guest;
        this.sockets = sockets;
        if (!incoming || Files.exists(sockets.arrived())) {
            runs.complete(null);
        }
        this.clock = new GuestClock(guest, new GuestAgent(sockets));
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

    @Override
    public CompletableFuture<Void> runs() {
        return runs;
    }

    private void hear(QemuMessage message) {
        message.error().ifPresent(why -> LOG.warn("{}: QEMU refuses a command: {}", guest, why));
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
            case "STOP" -> {
                clock.stopped();
                tell("a question", Monitor::askStatus);
            }
            case "SUSPEND" -> wake();
            case "RESET" -> reset(message.text("reason").orElse(""));
            case "BLOCK_IO_ERROR" -> {
                if (message.text("action").orElse("").equals("stop")) {
                    disk.held();
                } else {
                    errors.hear(message);
                }
            }
            case "RESUME" -> {
                disk.goesOn();
                clock.resumed();
                runs.complete(null);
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
    public OptionalLong diskBytes() throws InterruptedException {
        return monitor == null
                ? OptionalLong.empty()
                : counters.read(() -> tell("a question", Monitor::askDiskCounters));
    }

    /** What it was doing when this began to follow it, or asked. */
    private void found(String status) {
        if (status.equals("running")) {
            runs.complete(null);
        } else if (status.equals("shutdown") || status.equals("guest-panicked") || isBeingCut && status.equals("paused")) {
            endInOrder();
        } else if (status.equals("internal-error")) {
            ending.failedInKvm();
            endInOrder();
        } else if (isBeingCut) {
            pullPlug();
        } else if (status.equals("io-error")) {
            disk.held();
        } else if (status.equals("suspended")) {
            wake();
        }
    }

    /** QEMU says more than once that it stands still. */
    private void endInOrder() {
        if (!isEnding) {
            isEnding = true;
            beforeEnd.run();
            pullPlug();
        }
    }

    /** Asleep, it would answer no probe and ignore its power button, and its power would be cut. */
    private void wake() {
        LOG.warn("{} went to sleep, and is woken. Turn sleep off inside it", guest);
        tell("the command to wake", Monitor::wake);
    }

    private static Duration since(long begun) {
        return Duration.ofMillis((System.nanoTime() - begun) / 100_000_000 * 100);
    }

    @Override
    public Answer<Exit> end(Duration grace, Function<Duration, Answer<Exit>> guard) {
        if (!runs.isDone()) {
            return guard.apply(Duration.ZERO);
        }
        long begun = System.nanoTime();
        try {
            while (left(begun, grace) > 0 && isAwaited()) {
                tell("the power button", Monitor::powerButton);
                awaitShutdown(Math.min(left(begun, grace), PRESS_AGAIN.toNanos()));
            }
            if (ended.getCount() == 0) {
                asked = "it shut down cleanly within " + DurationText.of(since(begun));
            } else if (writesFail) {
                asked = "its power was cut at once, because its volume is damaged";
                LOG.warn("{}: {}", guest, asked);
            } else {
                asked = "it did not shut down within " + DurationText.of(grace) + " of the power button, and its power was cut";
                LOG.warn("{}: {}", guest, asked);
                cutPower();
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

    private boolean isAwaited() {
        return ended.getCount() > 0 && !writesFail;
    }

    private void awaitShutdown(long nanos) throws InterruptedException {
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < nanos && isAwaited()) {
            await(LOOK.toNanos());
        }
    }

    /** It is paused first, so that what it wrote can be noted. The plug is pulled when it says that it stands still. */
    private void cutPower() throws InterruptedException {
        isBeingCut = true;
        disk.close();
        if (monitor != null) {
            tell("the command to pause", Monitor::pause);
            await(PAUSED.toNanos());
        }
        if (ended.getCount() > 0) {
            pullPlug();
            await(PLUG_PULLED.toNanos());
        }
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
        if (Files.exists(sockets.handedOver())) {
            return "it migrated live";
        }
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
        return runs.isDone() ? ending.text(exit) : "it was waiting for its memory" + (exit == null ? "" : " (QEMU: " + exit + ")");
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
    public List<DiskFault> faults() {
        return disk.lasts() ? List.of(new DiskFault(DiskFault.Kind.FULL, "", "No space left on device")) : errors.recent();
    }

    @Override
    public void writesFail(boolean fail) {
        writesFail = fail;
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
        if (monitor != null) {
            try {
                monitor.close();
            } catch (IOException closedAlready) {
                LOG.debug("{}: {}", guest, closedAlready.getMessage());
            }
        }
    }
}
