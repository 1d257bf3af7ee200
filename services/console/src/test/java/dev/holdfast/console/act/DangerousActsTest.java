package dev.holdfast.console.act;

import static dev.holdfast.console.act.Desk.ADMIN;
import static dev.holdfast.console.act.Desk.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.view.overview.SnapshotText;
import io.micronaut.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DangerousActsTest {

    static final String OFF = "/act?do=confirm-off&node=a";
    static final String LOSS = "/act?do=accept-loss&guest=db";

    static Desk withSilentNode() {
        Desk desk = new Desk(null);
        desk.happen(new Action.Cut("a"), DangerousActsTest::isSilent);
        return desk;
    }

    static Desk withWaitingGuest() {
        Desk desk = new Desk(Duration.ofMillis(1));
        desk.happen(new Action.PowerOff("a"), DangerousActsTest::waitsForItsData);
        return desk;
    }

    private static boolean isSilent(ClusterState state) {
        return state.node("a").liveness() == Liveness.SUSPECT;
    }

    private static boolean waitsForItsData(ClusterState state) {
        GuestState db = state.guests().get("db");
        return db.waiting() != null && db.waiting().reason().contains("maxDataLoss");
    }

    @Test
    void theQuestionOfFencingGivesTheLastHeartbeatTheTimeToTheProofAndTheLoss() {
        assertThat(text(withSilentNode().get(ADMIN, OFF)))
                .containsPattern("The last heartbeat of node a was [\\d.]+ s ago")
                .containsPattern("proves by itself that it is off in about [\\d.]+ s")
                .containsPattern(
                        "db starts on node b from snapshot 1\\.\\d+ \\w+\\. The last [\\d.]+ m?s of its data are lost")
                .contains("may run twice");
    }

    @Test
    void aClickOnAnOldPageDoesNotFenceANodeThatCameBackAndIsSilentAgain() {
        Desk desk = withSilentNode();
        Map<String, String> old = desk.form(ADMIN, OFF, "why", "no light", "confirm", "a");
        desk.happen(new Action.Heal("a"), state -> state.node("a").isLive());
        desk.happen(new Action.Cut("a"), DangerousActsTest::isSilent);

        assertThat(desk.submit(ADMIN, old)).contains("<h1>Refused", "since you looked");
        assertThat(desk.state.node("a").liveness()).isEqualTo(Liveness.SUSPECT);

        assertThat(desk.submit(ADMIN, desk.form(ADMIN, OFF, "why", "no light", "confirm", "A ")))
                .contains("<h1>Accepted");
        assertThat(desk.state.node("a").liveness()).isEqualTo(Liveness.FENCED);
    }

    @Test
    void fencingTakesTheNameOfTheNodeAndACorrectedFormKeepsWhatWasSeenAtFirst() {
        Desk desk = withSilentNode();
        Map<String, String> wrong = desk.form(ADMIN, OFF, "why", "no light", "confirm", "b");
        desk.happen(new Action.Heal("a"), state -> state.node("a").isLive());
        desk.happen(new Action.Cut("a"), DangerousActsTest::isSilent);

        HttpResponse<String> again = desk.post(ADMIN, wrong);

        assertThat(desk.background).isEmpty();
        assertThat(text(again)).contains("Type the name of the node that you saw", "value=\"no light\"");
        assertThat(wrong).containsKey("seen-heartbeat").containsAllEntriesOf(Desk.hiddenFields(again));
    }

    @Test
    void aClickOnAnOldPageDoesNotAcceptAnotherLoss() {
        Desk desk = withWaitingGuest();
        Map<String, String> old = desk.form(ADMIN, LOSS, "why", "a is gone");
        desk.happen(
                new Action.PowerOn("a"),
                state -> state.guests().get("db").replicas().get("b").epoch() > 1);
        desk.happen(new Action.PowerOff("a"), DangerousActsTest::waitsForItsData);

        assertThat(desk.submit(ADMIN, old)).contains("<h1>Refused", "since you looked");
        assertThat(desk.state.guests().get("db").phase()).isInstanceOf(GuestPhase.Idle.class);

        assertThat(text(desk.get(ADMIN, LOSS)))
                .contains(
                        "from snapshot "
                                + SnapshotText.of(
                                        desk.state.guests().get("db").replicas().get("b")),
                        "cannot be undone");
        assertThat(desk.act(LOSS)).contains("<h1>Accepted");
        assertThat(desk.state.guests().get("db").phase()).isInstanceOf(GuestPhase.Promoting.class);
    }

    @Test
    void onlyAnAdministratorMayFenceOrAcceptALoss() {
        Desk.Person operator = new Desk.Person("nightshift", Role.OPERATE, "session-2");
        Desk silent = withSilentNode();
        assertThat(silent.acts.forNode(silent.reading(), ADMIN, "a"))
                .contains(new Button("The node is off", OFF, true));
        assertThat(silent.acts.forNode(silent.reading(), operator, "a"))
                .extracting(Button::label)
                .containsExactly("Begin maintenance");
        assertThat(Desk.status(silent.post(operator, silent.form(ADMIN, OFF, "why", "dark", "confirm", "a"))))
                .isEqualTo(403);
        assertThat(silent.background).isEmpty();

        Desk waiting = withWaitingGuest();
        var finding = waiting.reading().overview().health().findings().getFirst();
        assertThat(waiting.acts.forFinding(waiting.reading(), ADMIN, finding))
                .extracting(Button::label)
                .containsExactly("I am on it", "Accept the loss");
        assertThat(waiting.acts.forFinding(waiting.reading(), operator, finding))
                .extracting(Button::label)
                .containsExactly("I am on it");
        assertThat(Desk.status(waiting.get(operator, LOSS))).isEqualTo(403);
    }
}
