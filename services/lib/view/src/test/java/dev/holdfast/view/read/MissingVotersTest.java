package dev.holdfast.view.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MissingVotersTest {

    @Test
    void whoIsAwaitedIsNamedUntilMoreThanHalfAreThere() {
        assertThat(missing(3, "b", "c").awaited()).hasValue("2 of 3 are off: b, c; nothing is decided before one more is on");
        assertThat(missing(5, "b", "c", "d", "e").awaited())
                .hasValue("4 of 5 are off: b, c, d, e; nothing is decided before 2 more are on");
        assertThat(missing(3, "c").awaited()).isEmpty();
        assertThat(missing(5, "d", "e").awaited()).isEmpty();
    }

    @Test
    void whoAsksTheMachinesMayBeCutOffItself() {
        assertThat(new MissingVoters(3, List.of("b", "c"), "do not answer").awaited()).hasValue("2 of 3 do not answer: b, c; "
                + "nothing is decided before one more is on. It is also possible that this host cannot reach them");
    }

    private static MissingVoters missing(int voters, String... names) {
        return new MissingVoters(voters, List.of(names), "are off");
    }
}
