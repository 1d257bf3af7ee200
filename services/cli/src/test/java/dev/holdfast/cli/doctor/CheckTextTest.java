package dev.holdfast.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.doctor.Check;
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
}
