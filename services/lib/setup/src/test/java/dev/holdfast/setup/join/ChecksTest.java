package dev.holdfast.setup.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.host.lookup.HardwareWatchdog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChecksTest {

    @Test
    void aHostNameThatIsTakenOrUnusableGivesWayToALetterAndAChosenNameDoesNot() {
        assertThat(unnamed("debian").nameBeside(List.of("a"))).isEqualTo("debian");
        assertThat(unnamed("debian").nameBeside(List.of("a", "debian"))).isEqualTo("b");
        assertThat(unnamed("4711").nameBeside(List.of())).isEqualTo("a");
        assertThatThrownBy(() -> Greeting.ofNew("a", "10.0.0.2").nameBeside(List.of("a"))).hasMessageContaining("--node 'a': that name is taken");
        assertThatThrownBy(() -> Greeting.ofNew("../x", "10.0.0.2").nameBeside(List.of())).hasMessageContaining("small letter");
    }

    @Test
    void aClockThatIsFarAheadOrBehindIsRefused() {
        withClock(Duration.ofSeconds(20)).checkClock();

        assertThatThrownBy(withClock(Duration.ofHours(2))::checkClock).hasMessageContainingAll("b (10.0.0.2)", "ahead of", "set-ntp true");
        assertThatThrownBy(withClock(Duration.ofHours(-2))::checkClock).hasMessageContaining("behind");
    }

    @Test
    void aDiskMustBeLocalAndHaveRoom() {
        assertThat(MachineCheck.disk(Path.of("/data"), "ext4", 2L << 30)).isEmpty();
        assertThat(MachineCheck.disk(Path.of("/data"), "ext4", 1L << 30).orElseThrow()).contains("1.0 GiB free and needs 2.0 GiB");
        assertThat(MachineCheck.disk(Path.of("/data"), "nfs4", 1L << 40).orElseThrow()).contains("local disk");
    }

    @Test
    void aLoopbackAddressIsNoAddressOfANode() {
        assertThatThrownBy(() -> LocalNetwork.requireOwn("127.0.1.1")).hasMessageContainingAll("loopback", "--address");
    }

    private static Greeting unnamed(String host) {
        return new Greeting(Greeting.Kind.UNNAMED, host, "10.0.0.2", "", false);
    }

    private static Member withClock(Duration ahead) {
        return new Member("b", "10.0.0.2", (step, request) -> Map.of("time", Instant.now().plus(ahead).toString()));
    }

    @Test
    void directoriesOnZfsAndAWatchdogDeviceAreNamedBeforeTheClusterIsMade() {
        HardwareWatchdog board = new HardwareWatchdog(Path.of("/dev/watchdog1"), "iTCO_wdt");

        assertThat(MachineCheck.advice("zfs", false, Optional.empty())).isEmpty();
        assertThat(MachineCheck.advice("ext4", true, Optional.of(board))).singleElement().asString().contains("'watchdog: /dev/watchdog1'");
        assertThat(MachineCheck.advice("zfs", true, Optional.empty())).singleElement().asString().contains("--dataset");
    }
}
