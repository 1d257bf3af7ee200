package dev.holdfast.guard.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.host.process.KernelSocket;
import dev.holdfast.host.process.WatchdogDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What guard and supervisor do with a device, whose driver is in memory and whose /sys and /proc are in a folder. */
class DeviceFeederTest {

    private static final Duration NOW = Duration.ofSeconds(100);

    @TempDir
    private Path root;

    private final Driver driver = new Driver();
    private DeviceFacts facts;
    private DeviceFeeder feeder;

    @BeforeEach
    void makeDevice() throws IOException {
        write("dev/watchdog0", "");
        attribute("nowayout", "0");
        attribute("identity", "iTCO_wdt");
        attribute("state", "inactive");
        facts = new DeviceFacts(Path.of("/dev/watchdog0"), root);
        feeder = new DeviceFeeder(facts, driver, line -> {});
    }

    @Test
    void examiningKeepsTheTimeoutsThatAreReadBackAndLeavesTheTimerStopped() throws IOException {
        driver.rounding = seconds -> (seconds + 15) / 16 * 16;

        assertThat(feeder.examine().name()).isEqualTo("iTCO_wdt");
        assertThat(feeder.examine().timeouts()).extracting(Duration::toSeconds).containsExactly(16L, 32L);
        assertThat(driver.calls).containsOnlyOnce("open").endsWith("stop");
    }

    @Test
    void theWatchdogOfABmcIsRefusedByTheNameOfItsDriver() throws IOException {
        Files.delete(root.resolve("dev/watchdog0"));
        write("dev/watchdog", "");
        write("sys/module/ipmi_watchdog/refcnt", "0");

        for (String device : List.of("/dev/watchdog", "/dev/watchdog0")) {
            assertThatIOException()
                    .isThrownBy(new DeviceFacts(Path.of(device), root)::requireUsable)
                    .withMessageContaining("ipmi_watchdog cannot be used")
                    .withMessageNotContaining("such as /dev/watchdog0");
        }
        write("dev/watchdog0", "");
        facts.requireUsable();
    }

    @Test
    void eachFeedRestartsTheTimerAndTheGuardKillsASecondBeforeTheReset() throws IOException {
        examine();

        assertThat(feed(3000)).isEqualTo(NOW.plusSeconds(2));
        assertThat(feed(3060)).isEqualTo(NOW.plusSeconds(2));
        assertThat(feed(5000)).isEqualTo(NOW.plusSeconds(4));
        feeder.stop();
        feeder.stop();

        assertThat(driver.calls)
                .containsExactly("open", "set 3", "keepAlive", "keepAlive", "set 5", "keepAlive", "stop");
    }

    @Test
    void feedThatPromisesLessThanAnyTimeoutOpensNothing() throws IOException {
        examine();

        assertThatIOException().isThrownBy(() -> feed(1500)).withMessageContaining("shortest timeout");
        assertThat(driver.calls).isEmpty();
    }

    @Test
    void feedIsRefusedIfAnotherTimeoutIsReadBack() throws IOException {
        examine();
        driver.rounding = seconds -> 30;

        assertThatIOException().isThrownBy(() -> feed(3000)).withMessageContaining("reads back PT30S");
    }

    @Test
    void feedsDoNotReachTheDeviceDuringATest() throws IOException {
        feed(3000);
        feeder.pause();
        driver.calls.clear();

        feed(5000);
        assertThat(driver.calls).isEmpty();

        feeder.resume();
        feed(3000);
        assertThat(driver.calls).containsExactly("keepAlive");
    }

    @Test
    void deviceWithNowayoutIsNeverOpened() throws IOException {
        attribute("nowayout", "1");
        attribute("state", "active");

        assertThatIOException().isThrownBy(feeder::examine).withMessageContaining("nowayout=0");
        new DeviceStop(facts, driver, line -> {}).run();

        assertThat(driver.calls).isEmpty();
    }

    @Test
    void deviceWithoutMagicCloseIsRefusedAndStopped() {
        driver.magicClose = false;

        assertThatIOException().isThrownBy(feeder::examine).withMessageContaining("MAGICCLOSE");
        assertThat(driver.calls).containsExactly("open", "stop");
    }

    @Test
    void deviceWithAFixedMinuteIsRefused() {
        driver.rounding = seconds -> 60;

        assertThatIOException().isThrownBy(feeder::examine).withMessageContaining("no timeout from 3 s to 45 s");
    }

    @ParameterizedTest
    @CsvSource({
        "watchdog-mux, /dev/watchdog, watchdog-mux (Proxmox HA)",
        "systemd, /dev/watchdog0, systemd (RuntimeWatchdogSec)",
        "sbd, /dev/watchdog0, sbd (process 7)",
        "sbd, /dev/watchdog1, another process"
    })
    void busyDeviceNamesItsHolder(String program, String holds, String holder) throws IOException {
        write("proc/7/comm", program);
        Files.createSymbolicLink(
                Files.createDirectory(root.resolve("proc/7/fd")).resolve("3"), Path.of(holds));
        driver.busy = true;

        assertThatIOException()
                .isThrownBy(feeder::examine)
                .withMessageStartingWith("/dev/watchdog0 is held by " + holder);
    }

    @ParameterizedTest
    @CsvSource({"/dev/watchdog, with its number", "/dev/watchdog1, does not exist", "/dev/sda, is not a watchdog device"
    })
    void otherPathsAreRefused(String path, String reason) throws IOException {
        write("dev/sda", "");

        assertThatIOException()
                .isThrownBy(new DeviceFacts(Path.of(path), root)::requireUsable)
                .withMessageContaining(reason);
    }

    @Test
    void theSupervisorOpensOnlyADeviceWhoseTimerRuns() throws IOException {
        DeviceStop stop = new DeviceStop(facts, driver, line -> {});

        stop.run();
        assertThat(driver.calls).isEmpty();

        attribute("state", "active");
        stop.run();
        assertThat(driver.calls).containsExactly("open", "stop");
    }

    private void examine() throws IOException {
        feeder.examine();
        driver.calls.clear();
    }

    private Duration feed(long wdMs) throws IOException {
        Duration wd = Duration.ofMillis(wdMs);
        return feeder.feed(new GuardLease.Renewal(wd, NOW.plus(wd)), NOW);
    }

    private void attribute(String name, String value) throws IOException {
        write("sys/class/watchdog/watchdog0/" + name, value);
    }

    private void write(String file, String line) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), line + "\n");
    }

    /** Notes the calls that touch the timer. */
    private static final class Driver implements WatchdogDriver {

        private final List<String> calls = new ArrayList<>();
        private IntUnaryOperator rounding = seconds -> seconds;
        private boolean magicClose = true;
        private boolean busy;

        @Override
        public void open() throws IOException {
            if (busy) {
                throw new KernelSocket.Refused("open", BUSY);
            }
            calls.add("open");
        }

        @Override
        public boolean outlivesItsProcess() {
            return magicClose;
        }

        @Override
        public int setTimeout(int seconds) {
            calls.add("set " + seconds);
            return rounding.applyAsInt(seconds);
        }

        @Override
        public void keepAlive() {
            calls.add("keepAlive");
        }

        @Override
        public void stop() {
            calls.add("stop");
        }
    }
}
