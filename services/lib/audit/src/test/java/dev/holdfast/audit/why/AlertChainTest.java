package dev.holdfast.audit.why;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.event.AttentionEvent.AlertAnswered;
import dev.holdfast.core.event.AttentionEvent.AlertOrdered;
import dev.holdfast.core.event.AttentionEvent.TroubleOpened;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.node.Incarnation;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlertChainTest {

    private static final TroubleId A = new TroubleId(TroubleId.Kind.NODE, "a");

    @Test
    void anAlertIsExplainedByTheNewestOpeningOfItsTroubleAndByAllItsAttempts() {
        List<Decision> all = List.of(
                new Decision(1, null, new TroubleOpened(A, "last year")),
                new Decision(2, null, order("old", 1)),
                new Decision(3, null, new TroubleOpened(A, "tonight")),
                new Decision(4, null, new TroubleOpened(new TroubleId(TroubleId.Kind.GUEST, "a"), "another")),
                new Decision(5, null, order("new", 1)),
                new Decision(6, null, new AlertAnswered(new AlertResult("new", null, "", "b", false, "", null, null))),
                new Decision(7, null, order("new", 2)));

        assertThat(AlertChain.around(all.get(5), all))
                .extracting(Decision::sequence)
                .containsExactly(3L, 5L, 6L, 7L);
        assertThat(AlertChain.around(all.get(3), all)).containsExactly(all.get(3));
    }

    private static AlertOrdered order(String id, int attempt) {
        return new AlertOrdered(
                new AlertMessage(id, AlertMessage.Kind.TROUBLE, "", "", List.of(A), null),
                "b",
                new Incarnation(1, 1),
                attempt);
    }
}
