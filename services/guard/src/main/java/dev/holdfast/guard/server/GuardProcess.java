package dev.holdfast.guard.server;

import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.guard.Endpoint;
import dev.holdfast.guard.RunsAlready;
import dev.holdfast.guard.promise.PromiseExchange;
import dev.holdfast.guard.watchdog.DeviceFeeder;
import dev.holdfast.host.clock.LeaseClock;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.process.ChildWatch;
import dev.holdfast.host.process.ControlGroup;
import dev.holdfast.host.process.MarkerSearch;
import dev.holdfast.host.process.MemoryLock;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ParentBound;
import dev.holdfast.host.process.Priority;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/** Puts the guard together and runs it in the calling thread. */
public final class GuardProcess {

    private static final int MOST_WAITING_DATAGRAMS = 1024;

    private final Semaphore waitingDatagrams = new Semaphore(MOST_WAITING_DATAGRAMS);
    private final GuardSettings settings;
    private final Log log;
    private final CountDownLatch ended = new CountDownLatch(1);
    /** Used by the loop's thread only. */
    private GuardShell guard;

    public GuardProcess(GuardSettings settings, Log log) {
        this.settings = settings;
        this.log = log;
    }

    /**
     * Guards until it is told to end: by a termination signal or the end of {@code supervisor}.
     *
     * @param supervisor a stream that ends when the supervisor does
     * @throws RunsAlready if another guard holds the run folder
     */
    public void run(InputStream supervisor) throws IOException, RunsAlready {
        NativeCalls.leaveSession();
        NativeCalls.becomeSubReaper();
        try (FileChannel file = FileChannel.open(
                        settings.runFolder().resolve("guard.lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
                FileLock lock = file.tryLock()) {
            if (lock == null) {
                throw new RunsAlready("guard", settings.runFolder());
            }
            guard(supervisor);
        } finally {
            ended.countDown();
        }
    }

    private void guard(InputStream supervisor) throws IOException {
        boolean locked = MemoryLock.take();
        ParentBound bound = ParentBound.detect();
        ProcessIdentity self = ProcessIdentity.self();
        ChildWatch children = new ChildWatch(stopped -> {});
        GuardLoop loop = new GuardLoop(log);
        DeadlineAlarm alarm = new DeadlineAlarm(SystemClock.INSTANCE, () -> loop.execute(() -> {}));
        LeaseClock clock = LeaseClock.startingNow(SystemClock.INSTANCE);
        GuestLogs logs = new GuestLogs(log);
        Launcher launcher = new Launcher(settings.node(), settings.machine(), bound, children, logs);
        Membership membership = new Membership(self.pid(), new MarkerSearch(settings.machine()));
        GuestAddresses addresses = new GuestAddresses(settings.runFolder(), clock::now, log);
        addresses.removeLeftOver();
        GuestGroups groups = new GuestGroups(ControlGroup.ownRoom(), settings.machine(), log);
        groups.removeLeftOver();
        GuestTaps taps = new GuestTaps(log);
        taps.removeLeftOver(settings.machine());
        GuardShell.Parts parts = new GuardShell.Parts(
                new GuardIdentity(settings.node(), settings.machine(), self, bound.hasDeathSignal()),
                SystemClock.INSTANCE,
                clock,
                new ArmedFile(settings.runFolder(), settings.machine()),
                alarm,
                new GuestTable(launcher, membership, addresses, taps, groups, loop, clock::now, loop::tellAll),
                new GuardDevice(settings.watchdog().map(device -> new DeviceFeeder(device, log::say))),
                new PromiseExchange(settings.node(), settings.runFolder(), arrival -> post(arrival, loop), log::say),
                loop::tellAll,
                log);
        guard = new GuardShell(parts);
        WarmUp.run(self, new MarkerSearch(settings.machine()), groups);
        log.say("priority: " + Priority.raiseGuard(log::say));
        children.start();
        alarm.start();
        launcher.start();
        logs.start();
        endWhenTold(loop, supervisor);
        Endpoint endpoint = Endpoint.create(settings.runFolder());
        try {
            loop.listen(GuardLoop.bound(endpoint.socket()));
            endpoint.publish();
            new EndpointWatch(endpoint, loop, log).start();
            log.say("guarding " + settings.node() + " as " + self + " on " + endpoint.socket()
                    + (locked ? "" : "; its memory may be paged out, as RLIMIT_MEMLOCK is not unlimited")
                    + (bound.hasDeathSignal() ? "" : "; no setpriv here: only the supervisor kills orphans"));
            loop.run(guard, new GuardRequests(guard, parts));
        } finally {
            endpoint.remove();
        }
    }

    /** A datagram is dropped while too many wait for the guard's thread. */
    private void post(PromiseExchange.Arrival arrival, GuardLoop loop) {
        if (waitingDatagrams.tryAcquire()) {
            loop.execute(() -> {
                waitingDatagrams.release();
                guard.received(arrival);
            });
        }
    }

    private void endWhenTold(GuardLoop loop, InputStream supervisor) {
        Thread.ofPlatform().name("supervisor-link").daemon().start(() -> {
            awaitEnd(supervisor);
            loop.execute(() -> end("the supervisor has gone"));
        });
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            loop.execute(() -> end("asked to terminate"));
            awaitOver();
        }));
    }

    private void end(String why) {
        log.say("ending: " + why);
        guard.take(new GuardInput.Exit(why));
    }

    private static void awaitEnd(InputStream supervisor) {
        try {
            while (supervisor.read() >= 0) {
                // Whatever is said there means only that somebody is still there.
            }
        } catch (IOException broken) {
            // As good as its end.
        }
    }

    private void awaitOver() {
        try {
            ended.await();
            log.flush();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
