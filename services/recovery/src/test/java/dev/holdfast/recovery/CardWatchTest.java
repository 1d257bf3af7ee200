package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.recovery.CardWatch.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CardWatchTest {
    private static final Finding PUT_BACK = new Finding(true, "put back");
    private static final Finding MISSING = new Finding(false, "the bridge is missing");

    private final List<Finding> reports = new ArrayList<>();
    private Finding first = Finding.NOTHING;
    private Finding second = Finding.NOTHING;
    private Optional<String> logged = Optional.empty();
    private final CardWatch watch = new CardWatch(List.of(() -> first, () -> second), () -> logged, reports::add);

    @Test
    void aCardThatIsPutBackAgainAndAgainIsReportedOnceAMinute() {
        first = PUT_BACK;

        check(120);

        assertThat(reports).containsExactly(PUT_BACK, PUT_BACK);
    }

    @Test
    void aRepairOfOneCardDoesNotHideAnotherThatIsDisconnected() {
        first = PUT_BACK;
        second = MISSING;
        check(1);
        logged = Optional.of(MISSING.detail());

        check(120);

        assertThat(reports).containsExactly(MISSING);
    }

    @Test
    void aNewProcessCorrectsTheLogOnlyWhenAllCardsAreKnownToBeConnected() {
        logged = Optional.of(MISSING.detail());
        first = Finding.UNSETTLED;
        check(1);
        assertThat(reports).isEmpty();

        first = Finding.NOTHING;
        check(2);

        assertThat(reports).containsExactly(Finding.CONNECTED);
    }

    private void check(int times) {
        for (int each = 0; each < times; each++) {
            watch.check();
        }
    }
}
