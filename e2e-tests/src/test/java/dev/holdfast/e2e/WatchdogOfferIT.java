package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** 'create' and 'join' on hosts that have a simulated watchdog device. */
@NullMarked
@Tag("release")
@NeedsMachines
class WatchdogOfferIT {

    @Test
    void onlyAPersonWhoSaysYesGetsTheDeviceAndNoHostIsReset() {
        try (LabMachines lab = new LabMachines("a", "b", "c")) {
            lab.install(LabMachines.PACKAGE, "a", "b", "c");
            for (String host : LabMachines.VOTERS) {
                lab.copy(Path.of("src/test/resources/watchdog.py"), host, "watchdog.py");
                lab.run(
                        host,
                        "echo 1 > expiries && systemd-run -p Type=notify -E container=holdfast python3 $HOME/watchdog.py");
            }

            LabProcess create = lab.start("a", atTerminal("y", "holdfast create clinic --address 10.77.0.11"));
            String join = create.awaitOutput(LabMachines.JOIN);
            LabProcess declining = lab.start("b", atTerminal("", join));
            LabProcess script = lab.start("c", "yes | " + join);

            assertThat(create.await(0)).contains("Use it? [y/N]", "holdfast watchdog test");
            assertThat(declining.await(0)).contains("Use it? [y/N]").doesNotContain("holdfast watchdog test");
            assertThat(script.await(0)).doesNotContain("Use it?");
            assertThat(LabMachines.VOTERS)
                    .map(host -> lab.run(host, "test ! -e reset && cat /sys/class/watchdog/watchdog0/state")
                            .strip())
                    .containsExactly("active", "inactive", "inactive");
        }
    }

    private static String atTerminal(String answer, String command) {
        return "echo '%s' | script -qefc '%s' /dev/null".formatted(answer, command);
    }
}
