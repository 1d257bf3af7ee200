package dev.holdfast.guard.watchdog;

import dev.holdfast.host.process.WatchdogDriver;
import dev.holdfast.host.process.WatchdogFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Stops the timer that a dead guard left running. The kernel restarted it at that death, so the supervisor has D for this. */
public final class DeviceStop {

    private final DeviceFacts facts;
    private final WatchdogDriver driver;
    private final Consumer<String> log;

    public DeviceStop(Path device, Consumer<String> log) {
        this(new DeviceFacts(device), new WatchdogFile(device), log);
    }

    DeviceStop(DeviceFacts facts, WatchdogDriver driver, Consumer<String> log) {
        this.facts = facts;
        this.driver = driver;
        this.log = log;
    }

    /** Call it only when all that the guard left is proven dead. */
    public void run() {
        try {
            facts.requireStoppable();
            if (facts.isRunning()) {
                driver.open();
                driver.stop();
                log.accept("nothing is left of any guest: watchdog " + facts.device() + " is stopped");
            }
        } catch (IOException cannot) {
            log.accept("cannot stop the watchdog: " + cannot.getMessage());
        }
    }
}
