package dev.holdfast.view.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.wire.GuardAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PromisedGuestsTest {

    private static final List<String> NODES = List.of("a", "b", "c");

    @Test
    void itNamesTheGuestsOnPromisesAndWhoDidNotAnswer() {
        PromisedGuests promised = PromisedGuests.of(
                "ours", NODES, Map.of("a", served("ours", true, "db", "web"), "b", served("ours", true)));

        assertThat(promised.says())
                .contains("Guests run on promises: db on a, web on a. No answer from c."
                        + " Nothing restarts or fails over until the log is back");
    }

    @Test
    void nothingIsSaidOfGuestsWithALeaseByTheLogOrOfAnotherCluster() {
        PromisedGuests promised = PromisedGuests.of(
                "ours", NODES, Map.of("a", served("ours", false, "db"), "b", served("theirs", true, "web")));

        assertThat(promised.says()).isEmpty();
        assertThat(promised.guests()).isEmpty();
    }

    @Test
    void onlyTheTextOfAGuardIsAnAnswerAndALaterReleaseMayAddToIt() {
        GuardAnswer answer = served("ours", true, "db");

        assertThat(GuardAnswer.parse(answer.text() + "new=1\n")).contains(answer);
        assertThat(GuardAnswer.parse("a cannot start yet: its broker is waiting"))
                .isEmpty();
        assertThat(GuardAnswer.parse(answer.text().replace("db", "d\u001b[2Jb")))
                .isEmpty();
    }

    private static GuardAnswer served(String cluster, boolean onPromises, String... guests) {
        String text = new GuardAnswer(cluster, onPromises, Duration.ofSeconds(9), List.of(guests)).text();
        return GuardAnswer.parse(text.strip()).orElseThrow();
    }
}
