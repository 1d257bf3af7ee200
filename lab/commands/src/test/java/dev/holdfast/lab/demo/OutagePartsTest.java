package dev.holdfast.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.lab.demo.OutageParts.Mark;
import dev.holdfast.lab.demo.OutageParts.Part;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutagePartsTest {

    @Test
    void roundedPhasesAddUpToTheRoundedOutage() {
        List<Mark> marks = List.of(new Mark("suspect", 2_140L), new Mark("fence", 17_280L), new Mark("start", 17_420L));

        OutageParts outage = OutageParts.of(-10, 18_570, marks, "answer");

        assertThat(outage.tenths()).isEqualTo(186);
        assertThat(outage.parts()).extracting(Part::tenths).containsExactly(22L, 151L, 1L, 12L);
    }

    @Test
    void aDecisionThatIsLoggedLateOrNeverMakesNoPhaseNegative() {
        List<Mark> marks = List.of(new Mark("suspect", null), new Mark("fence", 5_000L), new Mark("start", 6_400L));

        OutageParts outage = OutageParts.of(0, 6_000, marks, "answer");

        assertThat(outage.parts()).containsExactly(new Part("fence", 50), new Part("start", 10), new Part("answer", 0));
    }
}
