package dev.holdfast.guard;

import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.guard.supervisor.SupervisorSettings;
import dev.holdfast.guard.watchdog.DeviceFeeder;
import dev.holdfast.host.clock.LeaseClock;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.SmallJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * What {@link WatchdogDeviceIT} does inside its virtual machine: the services' part, against a real supervisor and guard. It prints
 * lines {@code name=value}. The argument says how the machine comes to its reset at the end.
 */
final class WatchdogScenes {

    private static final Path DEVICE = Path.of("/dev/watchdog0");
    private static final Path SOFTDOG = Path.of("/dev/watchdog1");
    private static final Path SYS = Path.of("/sys/class/watchdog/watchdog0");
    private static final Path RUN = Path.of("/run/a");
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** More than twice the timeout: a device that was left running has reset the machine by then. */
    private static final Duration NO_RESET = Duration.ofSeconds(7);

    private final LeaseClock clock = LeaseClock.startingNow(SystemClock.INSTANCE);
    private Duration wd = Duration.ofSeconds(3);
    private Incarnation incarnation = new Incarnation(1, 1);
    private ProcessIdentity supervisor;
    private GuardClient guard;
    private ProcessIdentity guest;
    private Duration fedAt;

    public static void main(String[] args) throws Exception {
        if (!Files.exists(Path.of("/control/modules"))) {
            throw new IllegalStateException("this resets the machine: run it only on infra/ci/emulated-host");
        }
        WatchdogScenes scenes = new WatchdogScenes();
        scenes.startSupervisor();
        scenes.arm();
        switch (args[0]) {
            case "survives" -> scenes.survives();
            case "frozen" -> scenes.frozen();
            case "unkillable" -> scenes.unkillable();
            case "killed" -> scenes.killed();
            case "tested" -> scenes.tested();
            default -> throw new IllegalArgumentException(args[0]);
        }
    }

    private void survives() throws Exception {
        say("busy", examine(DEVICE));
        say("guestHasDevice", shell("ls -l /proc/" + guest.pid() + "/fd | grep -q watchdog"));
        feedFor(NO_RESET);
        wd = Duration.ofSeconds(5);
        feedFor(Duration.ofSeconds(1));
        say("longerTimeout", read("timeout"));
        wd = Duration.ofSeconds(3);
        feedFor(Duration.ofSeconds(1));
        say("shorterTimeout", read("timeout"));
        awaitStopped("lapse", fedAt);

        arm();
        signal("killedGuard", guard.guard().guard(), NativeCalls.SIGKILL);
        arm();
        signal("stoppedGuard", guard.guard().guard(), NativeCalls.SIGSTOP);
        arm();
        guard.stop("db", 1, Duration.ZERO).orThrow();
        guard.disarm(incarnation).orThrow();
        say("disarmed", read("state"));
        arm();
        signal("orderlyStop", supervisor, NativeCalls.SIGTERM);
        Thread.sleep(NO_RESET);

        shell("modprobe softdog");
        say("softdog", examine(SOFTDOG));
        shell("rmmod softdog && modprobe softdog nowayout=1 soft_margin=2");
        say("nowayout", examine(SOFTDOG));
        Thread.sleep(NO_RESET);
    }

    private void frozen() throws Exception {
        NativeCalls.signal(supervisor, NativeCalls.SIGSTOP);
        NativeCalls.signal(guard.guard().guard(), NativeCalls.SIGSTOP);
        count(fedAt, () -> true);
    }

    /** The freezer of cgroup version 1 holds a process in state D, where SIGKILL does not reach it. */
    private void unkillable() throws Exception {
        shell("mkdir /freezer && mount -t cgroup -o freezer none /freezer && mkdir /freezer/db && echo " + guest.pid()
                + " > /freezer/db/cgroup.procs && echo FROZEN > /freezer/db/freezer.state");
        feedFor(Duration.ofSeconds(1));
        count(fedAt, () -> true);
    }

    private void killed() throws Exception {
        NativeCalls.signal(supervisor, NativeCalls.SIGSTOP);
        Thread.sleep(Duration.ofSeconds(1));
        guard.guard().guard().kill();
        count(clock.now(), () -> true);
    }

    private void tested() throws Exception {
        say("testWithGuest", guard.testDevice(incarnation, true).refusal().orElse(null));
        guard.stop("db", 1, Duration.ZERO).orThrow();
        feed();
        guard.testDevice(incarnation, true).orThrow();
        say("startInTest", guard.start(order()).refusal().orElse(null));
        guard.testDevice(incarnation, false).orThrow();
        feedFor(NO_RESET);
        guard.testDevice(incarnation, true).orThrow();
        count(clock.now(), this::feed);
    }

    private void startSupervisor() throws IOException {
        Files.createDirectories(RUN);
        Path home = Path.of(System.getProperty("java.home"));
        String classPath = System.getProperty("java.class.path");
        List<String> command = SmallJvm.command(
                home, classPath, GuardMain.class, List.of("--name", "a", "--machine", "m", "--run", RUN.toString()));
        Path file = RUN.resolve("settings");
        new SupervisorSettings("m", RUN, RUN, Duration.ofSeconds(1), command, List.of())
                .withWatchdog(DEVICE)
                .write(file);
        Process started = new ProcessBuilder(
                        SmallJvm.command(home, classPath, SupervisorMain.class, List.of(file.toString())))
                .inheritIO()
                .start();
        supervisor = ProcessIdentity.of((int) started.pid()).orElseThrow();
    }

    private void arm() throws Exception {
        await("a guard", this::connect);
        await("the device", () -> guard.device().isGiven());
        WatchdogDevice device = guard.device().orThrow().orElseThrow();
        say("device", device.name() + ", " + device.timeouts().size() + " timeouts, " + read("state"));
        incarnation = new Incarnation(1, incarnation.k() + 1);
        new PlayedHeartbeats(guard, incarnation, wd).arm(PATIENCE).orThrow();
        guest = guard.start(order()).orThrow();
        feedFor(Duration.ofSeconds(1));
        say("armed", read("state") + ", " + read("timeout"));
    }

    private boolean connect() {
        try {
            guard = GuardClient.connect(RUN, "test", new GuardListener() {});
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private StartOrder order() {
        return new StartOrder(
                "db", 1, incarnation, List.of("/usr/bin/sleep", "1000"), Map.of(), RUN, RUN.resolve("db.log"), null);
    }

    private Answer<Duration> feed() {
        fedAt = clock.now();
        return new PlayedHeartbeats(guard, incarnation, wd).renew(PATIENCE);
    }

    private void feedFor(Duration time) throws InterruptedException {
        Duration end = clock.now().plus(time);
        feed().orThrow();
        while (clock.now().compareTo(end) < 0) {
            Thread.sleep(250);
            feed().orThrow();
        }
    }

    private void signal(String scene, ProcessIdentity process, int signal) throws Exception {
        Duration at = clock.now();
        NativeCalls.signal(process, signal);
        awaitStopped(scene, at);
    }

    private void awaitStopped(String scene, Duration since) throws Exception {
        await("the device to stop", () -> read("state").equals("inactive"));
        say(scene + "Ms", clock.now().minus(since).toMillis());
        say(scene + "GuestAlive", guest.isAlive());
    }

    /** Prints the time since then until the machine is reset. */
    private void count(Duration since, Callable<?> meanwhile) throws Exception {
        while (clock.now().minus(since).compareTo(NO_RESET) < 0) {
            meanwhile.call();
            say("guestAlive", guest.isAlive());
            say("aliveMs", clock.now().minus(since).toMillis());
            Thread.sleep(50);
        }
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        Duration end = clock.now().plus(PATIENCE);
        while (!condition.call()) {
            if (clock.now().compareTo(end) > 0) {
                throw new IllegalStateException(
                        "waited in vain for " + what + "\n" + Files.readString(RUN.resolve("guard.log")));
            }
            Thread.sleep(50);
        }
    }

    private static String examine(Path device) {
        try {
            return new DeviceFeeder(device, line -> {}).examine().name();
        } catch (IOException refused) {
            return refused.getMessage();
        }
    }

    private static boolean shell(String command) throws IOException, InterruptedException {
        return new ProcessBuilder("/bin/sh", "-c", command).inheritIO().start().waitFor() == 0;
    }

    private static String read(String attribute) throws IOException {
        return Files.readString(SYS.resolve(attribute)).strip();
    }

    private static void say(String name, Object value) {
        System.out.println(name + "=" + value);
    }
}
