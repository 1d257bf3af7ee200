package dev.holdfast.console.act;

import static dev.holdfast.console.act.Desk.ADMIN;
import static dev.holdfast.console.act.Desk.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.Subject;
import dev.holdfast.view.cost.Plan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the buttons say of their cost. Guest db runs on node a. */
class CostNotesTest {

    private static final String CLOSE_C = "/act?do=maintenance-on&node=c";

    private enum Answer {
        REFUSES,
        WARNS,
        MEANS_IT,
        FREE
    }

    private static final Map<Answer, List<Act>> BUTTONS = Map.of(
            Answer.REFUSES, List.of(Act.MAINTENANCE_ON),
            Answer.WARNS, List.of(Act.START, Act.SWITCH_OVER),
            Answer.MEANS_IT, List.of(Act.STOP, Act.CLEAR, Act.ACCEPT_LOSS, Act.CONFIRM_OFF),
            Answer.FREE,
                    List.of(
                            Act.RESUME,
                            Act.BACK_UP,
                            Act.PROVE,
                            Act.MAINTENANCE_OFF,
                            Act.CLAIM,
                            Act.RELEASE,
                            Act.TAKE_OVER,
                            Act.TEST_ALERT,
                            Act.SILENCE,
                            Act.END_SILENCE));

    @Test
    void eachButtonHasOneAnswer() {
        assertThat(BUTTONS.values().stream().flatMap(List::stream)).containsExactlyInAnyOrder(Act.values());
        BUTTONS.forEach((answer, acts) -> acts.forEach(act -> {
            Plan plan = Plan.of(Form.request(new Intent(act, Subject.guest("db")), "b", Duration.ofHours(1)));
            assertThat(act.mayCost()).as("%s", act).isEqualTo(answer == Answer.REFUSES || answer == Answer.WARNS);
            assertThat(plan.mayBeRefused()).as("%s", act).isEqualTo(answer == Answer.REFUSES);
        }));
    }

    @Test
    void maintenanceOfTheNodeWithTheLastReplicaNamesTheGuestAndIsDone() {
        Desk desk = new Desk(null);
        assertThat(text(desk.get(ADMIN, CLOSE_C))).doesNotContain("unprotected");
        desk.act("/act?do=maintenance-on&node=b");

        assertThat(text(desk.get(ADMIN, CLOSE_C))).contains("Guest db is left unprotected: if a fails");
        assertThat(desk.act(CLOSE_C)).contains("<h1>Accepted");
    }

    @Test
    void aFormThatWouldEndAGuestByNowIsNotSent() {
        Desk desk = new Desk(null);
        Map<String, String> form = desk.form(ADMIN, CLOSE_C, "why", "planned");
        desk.act("/act?do=maintenance-on&node=b");
        desk.act("/act?do=maintenance-on&node=a");

        assertThat(text(desk.post(ADMIN, form))).contains("Guest db would end", "--force");
        desk.finishSending();
        assertThat(desk.written).hasSize(2);
        assertThat(text(desk.get(ADMIN, CLOSE_C)))
                .contains("Guest db would end")
                .doesNotContain("action=\"/act\"");
    }
}
