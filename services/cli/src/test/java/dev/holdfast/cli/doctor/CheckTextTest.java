package dev.holdfast.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.doctor.Check;
import dev.holdfast.operations.doctor.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckTextTest {

    @Test
    void onlyWhatIsNotWellSaysWhatItShouldBeAndWhatToDo() {
        List<Check> checks = List.of(
                Check.warn("node", "c", "Node c is fenced", "live", "repair and start it"),
                Check.ok("majority", Check.CLUSTER, "2 of 3 voters live", "at least 2"));

        assertThat(CheckText.lines(checks, 0)).containsExactly(
                "WARN  node c: Node c is fenced", "      should be: live", "      to do: repair and start it",
                "OK    majority: 2 of 3 voters live");
    }

    @Test
    void noLineIsWiderThanTheTerminal() {
        String wordyText = "word ".repeat(60).strip();
        Check wordy = Check.fail("guest", "db", wordyText, wordyText, wordyText);

        assertThat(CheckText.lines(List.of(wordy), 80)).hasSizeGreaterThan(9).allMatch(line -> line.length() <= 80);
    }

    @Test
    void theSameFindingOfSeveralNodesStandsOnceAndIsCountedForEach() {
        List<Check> checks = List.of(
                Check.warn("fsync", "a", "90 ms", "50 ms", "use an SSD"),
                Check.warn("fsync", "b", "70 ms", "50 ms", "use an SSD"),
                new Check("scrub", "a", Verdict.OK, "never", "", "scrub it"),
                new Check("keys", "db", Verdict.OK, "readable", "", "set a user"),
                new Check("scrub", "c", Verdict.OK, "never", "", "scrub it"),
                Check.ok("log", Check.CLUSTER, "heartbeats arrive", ""));

        assertThat(CheckText.lines(checks, 0)).filteredOn(line -> !line.startsWith(" ")).containsExactly(
                "WARN  fsync a: 90 ms", "WARN  fsync b: 70 ms", "NOTE  scrub a, c: never", "NOTE  keys db: readable",
                "OK    log: heartbeats arrive");
        assertThat(CheckText.summary(checks)).isEqualTo("0 failed, 2 warnings, 3 notes, 1 passed");
    }
}
