package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.health.Finding;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenProblemTest {

    @Test
    void threeGuestsInTheSameTroubleAreOneEntryWhateverTheirAges() {
        assertThat(titles("Guest %s has no copy younger than %d s on any other node", "a", "on", "copy"))
                .containsExactly("3 guests have no copy younger than 60 s on any other node");
        assertThat(titles("Guest %s runs on c and does not answer; it failed on c: %d", "x", "y", "z"))
                .containsExactly("3 guests run on c and do not answer");
        assertThat(titles("NOT COPIED: %s, replication paused by nightshift: step %d", "x", "y", "z"))
                .containsExactly("NOT COPIED: 3 guests, replication paused by nightshift");
    }

    @Test
    void twoGuestsHaveAnEntryEach() {
        assertThat(titles("Guest %s is in error: exit code %d", "x", "y"))
                .containsExactly("Guest x is in error", "Guest y is in error");
    }

    private static List<String> titles(String says, String... guests) {
        List<Finding> findings = IntStream.range(0, guests.length)
                .mapToObj(i -> new Finding(Finding.Area.COPIES, guests[i], true, says.formatted(guests[i], 60 + i), ""))
                .toList();
        return OpenProblem.of(findings).stream().map(OpenProblem::title).toList();
    }
}
