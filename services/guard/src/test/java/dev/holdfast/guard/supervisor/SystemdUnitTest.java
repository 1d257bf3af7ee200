package dev.holdfast.guard.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What the unit of the package must say, and must not, for guests to work in it. */
class SystemdUnitTest {

    private static final Path UNIT = Path.of("../../infra/systemd/holdfast@.service");

    /** After the time to move guests, or to end services: SIGKILL, proofs, reports. */
    private static final Duration MARGIN = Duration.ofMinutes(2);

    /** systemd.exec(5): each of these gives the unit mounts of its own, or is inherited by guests and takes something away. */
    private static final Pattern TAKES_AWAY = Pattern.compile(
            "(Protect|Private|Restrict|ReadOnly|ReadWrite|Inaccessible|Temporary|Bind|Mount|Device|SystemCall|Lock|NoNew|Capability"
                    + "|Root|Memory(?!Min)).*=.*");

    @Test
    void nothingHidesTheMachineFromGuestsOrGuestsFromTheMachine() throws IOException {
        assertThat(settings()).noneMatch(line -> TAKES_AWAY.matcher(line).matches());
    }

    @Test
    void theBootDoesNotWaitForAnotherMachineNorItForTheTimeOfDay() throws IOException {
        assertThat(settings())
                .contains("DefaultDependencies=no", "Requires=sysinit.target", "Conflicts=shutdown.target", "Before=shutdown.target")
                .noneMatch(line -> line.startsWith("After=") && (line.contains("time-sync") || line.contains("multi-user")));
    }

    @Test
    void guestsGetCgroupsAndAsManyProcessesAsTheyNeed() throws IOException {
        assertThat(settings()).contains("Delegate=yes", "TasksMax=infinity", "KillMode=mixed");
    }

    @Test
    void eachGroupAboveTheNodeProtectsItsMemory() throws IOException {
        for (String file : List.of("holdfast@.service", "system-holdfast.slice", "system.slice.d/10-holdfast.conf")) {
            assertThat(Files.readAllLines(UNIT.resolveSibling(file))).as(file).contains("MemoryMin=512M");
        }
        assertThat(settings()).noneMatch(line -> line.startsWith("Slice="));
    }

    @Test
    void namesOfFilesAreUtf8() throws IOException {
        assertThat(settings()).contains("Environment=LC_ALL=C.UTF-8");
    }

    @Test
    void systemdWaitsLongerThanAnyGuestMayTakeToStop() throws IOException {
        Duration moving = minutes("ExecStop=.*--drain-timeout (\\d+)m .*");

        assertThat(minutes("TimeoutStopSec=(\\d+)min"))
                .isGreaterThan(GuestSpec.LONGEST_STOP_GRACE.plus(moving).plus(MARGIN));
    }

    private static Duration minutes(String pattern) throws IOException {
        return settings().stream()
                .map(Pattern.compile(pattern)::matcher)
                .filter(Matcher::matches)
                .map(found -> Duration.ofMinutes(Long.parseLong(found.group(1))))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> settings() throws IOException {
        return Files.readAllLines(UNIT).stream().filter(line -> !line.startsWith("#")).toList();
    }
}
