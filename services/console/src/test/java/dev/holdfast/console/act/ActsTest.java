package dev.holdfast.console.act;

import static dev.holdfast.console.act.Desk.ADMIN;
import static dev.holdfast.console.act.Desk.status;
import static dev.holdfast.console.act.Desk.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.console.page.SampleReadings;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.Occurrence;
import io.micronaut.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ActsTest {

    private static final String STOP = "/act?do=stop&guest=db";

    private final Desk desk = new Desk(null);

    private List<String> buttonsOfDb() {
        return desk.acts.forGuest(desk.reading(), ADMIN, "db").stream()
                .map(Button::label)
                .toList();
    }

    private GuestState db() {
        return desk.state.guests().get("db");
    }

    @Test
    void aGuestIsStoppedAndStartedWithNameAndReason() {
        assertThat(buttonsOfDb()).containsExactly("Switch over", "Stop");
        assertThat(text(desk.get(ADMIN, STOP))).contains("db stops on node a");

        assertThat(desk.submit(ADMIN, desk.form(ADMIN, STOP, "why", "patching", "who", "not me")))
                .contains("db is wanted stopped");

        assertThat(desk.written.getFirst().summary()).isEqualTo("oncall asks RequestStop db: patching");
        assertThat(buttonsOfDb()).containsExactly("Start");
        assertThat(text(desk.get(ADMIN, STOP))).contains("Not possible now").doesNotContain("action=\"/act\"");
        desk.act("/act?do=start&guest=db");
        assertThat(db().requested()).isEqualTo(RequestedState.STARTED);
    }

    @Test
    void aSwitchoverOffersOnlyTheNodesThatCanTakeTheGuest() {
        String link = "/act?do=switch-over&guest=db";
        desk.act("/act?do=maintenance-on&node=b");
        assertThat(text(desk.get(ADMIN, link)))
                .contains("To node c", "b is in maintenance")
                .doesNotContain("To node b", "To node a");

        desk.act("/act?do=maintenance-off&node=b");
        assertThat(text(desk.post(ADMIN, desk.form(ADMIN, link, "why", "load"))))
                .contains("Choose a node.", "To node b");
        desk.submit(ADMIN, desk.form(ADMIN, link, "why", "load", "choice", "c"));
        assertThat(db().move().to()).isEqualTo("c");
    }

    @Test
    void aSwitchoverThatWasOfferedAsLiveIsSentAsOneThatMustBeLive() {
        desk.submit(ADMIN, desk.form(ADMIN, "/act?do=switch-over&guest=db", "why", "load", "choice", "c:live"));

        assertThat(desk.written.getLast().request())
                .isEqualTo(new OperatorCommand.Switchover("db", "c", false, 0, true));
        assertThat(db().move()).as("db is a program").isNull();
    }

    @Test
    void maintenanceSaysWhichGuestsMoveAndWhichCannot() {
        String link = "/act?do=maintenance-on&node=a";
        assertThat(text(desk.get(ADMIN, link))).contains("Moves to another node: db.");
        desk.act("/act?do=maintenance-on&node=b");
        desk.act("/act?do=maintenance-on&node=c");
        assertThat(text(desk.get(ADMIN, link))).contains("stays on node a: db.").doesNotContain("Moves to");
    }

    @Test
    void anErrorIsCleared() {
        desk.happen(new Action.FailStarts("db", null, 100), state -> true);
        desk.happen(new Action.Crash("db"), state -> state.guests().get("db").phase() instanceof GuestPhase.Errored);
        assertThat(desk.act("/act?do=clear&guest=db")).contains("<h1>Accepted");
        assertThat(db().phase()).isNotInstanceOf(GuestPhase.Errored.class);
    }

    @Test
    void markupIsTextAndPasswordsAreMasked() {
        String resume = "/act?do=resume&guest=db";
        desk.decide(new OperatorCommand(
                "1", "<b>x</b>", "<img src=x> password=hunter2", desk.now, new OperatorCommand.PauseReplication("db")));

        assertThat(text(desk.get(ADMIN, resume)))
                .contains("&lt;img src=x&gt;")
                .doesNotContain("<img", "<b>", "hunter2");
        assertThat(text(desk.post(ADMIN, desk.form(ADMIN, resume, "why", "\"><img src=x>".repeat(20)))))
                .contains("Use 200 at most", "src=x")
                .doesNotContain("<img");
        assertThat(text(desk.get(ADMIN, "/act?do=stop&guest=%3Cimg%3E")))
                .contains("no guest &lt;img&gt;")
                .doesNotContain("<img");

        desk.act(resume);
        assertThat(db().replication().isPaused()).isFalse();
    }

    @Test
    void aValueOfTheSpecificationIsMaskedInTheQuestionAndInTheAnswer() {
        desk.state = SampleReadings.well().overview().state();
        String quoting = "exited with " + SampleReadings.SECRET;
        desk.decide(
                new OperatorCommand("1", "oncall", quoting, desk.now, new OperatorCommand.PauseReplication("wiki")));
        assertThat(text(desk.get(ADMIN, "/act?do=resume&guest=wiki"))).contains("exited with (masked)");

        desk.sender = (visitor, command) -> new Operator.Answer(command.id(), "wiki", false, quoting);
        assertThat(desk.act("/act?do=resume&guest=wiki")).contains("exited with (masked)");
    }

    @Test
    void whoMayOnlyLookGetsNoButtonAndNoQuestion() {
        Desk.Person auditor = new Desk.Person("auditor", Role.LOOK, "session-2");
        assertThat(desk.acts.forGuest(desk.reading(), auditor, "db")).isEmpty();
        assertThat(desk.acts.forAlerts(desk.reading(), auditor)).isEmpty();
        assertThat(status(desk.get(auditor, STOP))).isEqualTo(403);
    }

    @Test
    void nothingIsOfferedOrSentOnOldData() {
        Map<String, String> form = desk.form(ADMIN, STOP, "why", "patching");
        Duration lease = desk.state.settings().timing().lease();
        List<Runnable> ways = List.of(
                () -> desk.age = lease, () -> desk.undecided = lease, () -> desk.problem = "No broker answers.");
        for (Runnable old : ways) {
            old.run();
            assertThat(buttonsOfDb()).isEmpty();
            assertThat(text(desk.post(ADMIN, form))).contains("no current data");
            desk.age = Duration.ZERO;
            desk.undecided = Duration.ZERO;
            desk.problem = "";
        }
        assertThat(desk.background).isEmpty();
        assertThat(text(desk.get(ADMIN, STOP + "&id=" + form.get("id")))).contains("value=\"patching\"");
    }

    @Test
    void aFormOfAnotherClusterADamagedOneAndAnExpiredOneAreNotSent() {
        Map<String, String> form = desk.form(ADMIN, STOP, "why", "patching");
        assertThat(text(desk.post(ADMIN, with(form, "cluster", "BBBBBBBBBBBBBBBBBBBBBB"))))
                .contains("another cluster");
        for (String field : List.of("id", "made", "do", "seen-epoch")) {
            assertThatThrownBy(() -> desk.post(ADMIN, with(form, field, "?"))).isInstanceOf(Failure.class);
        }
        desk.now = desk.now.plus(Form.VALID_FOR).plusSeconds(1);
        HttpResponse<String> again = desk.post(ADMIN, form);
        assertThat(text(again)).contains("older than 15 minutes", "value=\"patching\"");
        assertThat(desk.background).isEmpty();
        assertThat(desk.submit(ADMIN, with(Desk.hiddenFields(again), "why", "patching")))
                .contains("<h1>Accepted");
    }

    @Test
    void withoutAccessControlTheNameIsAskedForAndRememberedForTheSession() {
        Desk.Person anybody = new Desk.Person("", Role.ADMINISTRATE, "session-2");
        assertThat(text(desk.post(anybody, desk.form(anybody, STOP)))).contains("Give your reason.", "Give your name.");

        desk.submit(anybody, desk.form(anybody, STOP, "why", "line\nbreak", "who", "nightshift"));

        assertThat(desk.written.getFirst().summary()).isEqualTo("nightshift asks RequestStop db: line break");
        assertThat(text(desk.get(anybody, "/act?do=start&guest=db"))).contains("value=\"nightshift\"");
        assertThat(text(desk.get(new Desk.Person("", Role.ADMINISTRATE, "session-3"), "/act?do=start&guest=db")))
                .doesNotContain("nightshift");
    }

    @Test
    void aSecondClickIsTheSameCommandAlsoAfterARestart() {
        Map<String, String> form = desk.form(ADMIN, STOP, "why", "patching");
        String next = desk.post(ADMIN, form).header("Location");
        HttpResponse<String> waiting = desk.get(ADMIN, next);
        assertThat(text(waiting)).contains("Waiting for the answer");
        assertThat(waiting.header("Refresh")).isEqualTo("1");

        String answer = desk.submit(ADMIN, form);
        desk.restartConsole();

        assertThat(answer).contains("<h1>Accepted").isEqualTo(desk.submit(ADMIN, form));
        assertThat(desk.get(ADMIN, next).header("Refresh")).isNull();
        desk.events.clear();
        assertThat(desk.submit(ADMIN, form)).contains("Answered earlier");
        assertThat(desk.written).hasSize(1);
    }

    @Test
    void withoutAnAnswerThePageSaysSoUntilTheLogHasOne() {
        Map<String, String> form = desk.form(ADMIN, STOP, "why", "patching");
        OperatorCommand command =
                new OperatorCommand(form.get("id"), "oncall", "", desk.now, new OperatorCommand.RequestStop("db"));
        String link = "/act/answer?do=stop&guest=db&id=" + command.id();
        desk.sender = (visitor, sent) -> {
            throw Failure.noAnswer("no quorum");
        };
        assertThat(desk.submit(ADMIN, form)).contains("No answer yet", "no quorum", "id=" + command.id());

        desk.sender = (visitor, sent) -> {
            throw Failure.failed("wrong password");
        };
        assertThat(desk.submit(ADMIN, form)).contains("No answer yet", "an earlier one may have been");
        assertThat(desk.submit(ADMIN, desk.form(ADMIN, STOP, "why", "patching")))
                .contains("Not written", "wrong password");

        desk.restartConsole();
        assertThat(text(desk.get(ADMIN, link))).contains("No answer yet", "does not see this command");
        desk.events.add(new Occurrence.Asked(desk.now, 0, command));
        assertThat(text(desk.get(ADMIN, link))).contains("No answer yet", "The command is on the log");
        desk.decide(command);
        assertThat(text(desk.get(ADMIN, link))).contains("<h1>Accepted");
    }

    @Test
    void onlyAFewCommandsWaitAtATime() {
        for (int i = 0; i < Outbox.MOST_AT_ONCE; i++) {
            desk.post(ADMIN, desk.form(ADMIN, STOP, "why", "patching"));
        }
        Map<String, String> oneMore = desk.form(ADMIN, STOP, "why", "patching");
        assertThat(desk.submit(ADMIN, oneMore)).contains("8 other commands still wait");
        assertThat(desk.written).hasSize(Outbox.MOST_AT_ONCE);
        assertThat(desk.submit(ADMIN, oneMore)).contains("<h1>Accepted");
    }

    private static Map<String, String> with(Map<String, String> form, String field, String value) {
        Map<String, String> changed = new HashMap<>(form);
        changed.put(field, value);
        return changed;
    }
}
