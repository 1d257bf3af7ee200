package dev.holdfast.guard.watchdog;

import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.host.process.KernelSocket;
import dev.holdfast.host.process.WatchdogDriver;
import dev.holdfast.host.process.WatchdogFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The watchdog device in the hands of the guard, used by its deciding thread alone.
 *
 * <pre>
 * state   | examine                 | feed                       | pause   | stop
 * stopped | opens, measures, stops  | opens, sets D: running     | -       | -
 * running | what was measured       | restarts the timer         | paused  | stopped
 * paused  | what was measured       | nothing: the timer runs on | running | stopped
 * </pre>
 */
public final class DeviceFeeder {

    private final DeviceFacts facts;
    private final WatchdogDriver driver;
    private final Consumer<String> log;
    /** Null until it was examined. */
    private WatchdogDevice device;
    /** D; null while the device is stopped, and zero while it is open and D is not known. */
    private Duration timeout;

    private boolean paused;

    public DeviceFeeder(Path device, Consumer<String> log) {
        this(new DeviceFacts(device), new WatchdogFile(device), log);
    }

    DeviceFeeder(DeviceFacts facts, WatchdogDriver driver, Consumer<String> log) {
        this.facts = facts;
        this.driver = driver;
        this.log = log;
    }

    /**
     * Finds out which timeouts the device has. All are tried now, so that a later change of the timing needs no trial while guests
     * run. Call it only when all guests are proven dead: it stops the timer.
     *
     * @throws IOException if the device is refused, with the reason and the remedy
     */
    public WatchdogDevice examine() throws IOException {
        if (device == null) {
            String name = open();
            List<Duration> timeouts;
            try {
                timeouts = measure();
            } finally {
                driver.stop();
            }
            device = new WatchdogDevice(name, timeouts);
            log.accept("watchdog " + facts.device() + " is " + name + ", with timeouts from " + timeouts.getFirst()
                    + " to " + timeouts.getLast());
        }
        return device;
    }

    /**
     * Restarts the timer for a feed that the lease allows.
     *
     * @return the deadline, which leaves time to kill the guests before the reset
     * @throws IOException if the device did not take it. The deadline of the last feed stands then
     */
    public Duration feed(GuardLease.Renewal renewal, Duration now) throws IOException {
        if (!paused) {
            restart(renewal.wd());
        }
        Duration latest = now.plus(timeout).minus(WatchdogDevice.TIME_TO_KILL);
        return renewal.deadline().compareTo(latest) <= 0 ? renewal.deadline() : latest;
    }

    /** For a test of the running device: restarts the timer once more, and then lets it run out. */
    public void pause() throws IOException {
        driver.keepAlive();
        paused = true;
        log.accept("test: watchdog " + facts.device() + " is not fed any more, and must reset this host in " + timeout);
    }

    /** The next feed reaches the device again. */
    public void resume() {
        if (paused) {
            paused = false;
            log.accept("the test is over: watchdog " + facts.device() + " is fed again");
        }
    }

    public boolean isPaused() {
        return paused;
    }

    /** Stops the timer. Call it only when all guests are proven dead. */
    public void stop() {
        if (timeout == null) {
            return;
        }
        timeout = null;
        paused = false;
        try {
            driver.stop();
            log.accept("watchdog " + facts.device() + " is stopped");
        } catch (IOException failed) {
            log.accept("the watchdog cannot be stopped, and will reset this host: " + failed.getMessage());
        }
    }

    private void restart(Duration wd) throws IOException {
        Duration wanted = examine().timeoutWithin(wd).orElse(null);
        if (wanted == null) {
            throw new IOException("wd is " + wd + ", but the shortest timeout of " + facts.device() + " is "
                    + device.timeouts().getFirst());
        }
        if (timeout == null) {
            open();
            timeout = Duration.ZERO;
        }
        if (!wanted.equals(timeout)) {
            timeout = Duration.ZERO;
            Duration read = Duration.ofSeconds(driver.setTimeout((int) wanted.toSeconds()));
            if (!read.equals(wanted)) {
                throw new IOException(facts.device() + " was set to " + wanted + " and reads back " + read);
            }
            timeout = read;
            log.accept("watchdog " + facts.device() + " runs with a timeout of " + timeout);
        }
        driver.keepAlive();
    }

    /** Returns the name of the device. Its driver may have been loaded anew since the last time, with other options. */
    private String open() throws IOException {
        facts.requireStoppable();
        String name = facts.name();
        try {
            driver.open();
        } catch (KernelSocket.Refused refused) {
            throw refused.errno() == WatchdogDriver.BUSY ? facts.busy() : refused;
        }
        return name;
    }

    private List<Duration> measure() throws IOException {
        if (!driver.outlivesItsProcess()) {
            throw new IOException(facts.device()
                    + " stops when a killed guard closes it, as its driver has no MAGICCLOSE. " + "Use another device");
        }
        int shortest = (int) WatchdogDevice.SHORTEST_TIMEOUT.toSeconds();
        int longest = (int) WatchdogDevice.LONGEST_TIMEOUT.toSeconds();
        List<Duration> timeouts = new ArrayList<>();
        for (int seconds = shortest; seconds <= longest; seconds++) {
            if (driver.setTimeout(seconds) == seconds) {
                timeouts.add(Duration.ofSeconds(seconds));
            }
        }
        if (timeouts.isEmpty()) {
            throw new IOException(facts.device() + " has no timeout from " + shortest + " s to " + longest
                    + " s. Use another device");
        }
        return timeouts;
    }
}
