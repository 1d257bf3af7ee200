package dev.holdfast.console.act;

import static dev.holdfast.console.act.Desk.ADMIN;
import static dev.holdfast.console.act.Desk.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.history.EmptyPast;
import dev.holdfast.console.http.EventStreams;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.page.PageController;
import dev.holdfast.console.page.SampleReadings;
import dev.holdfast.core.alert.AlertDelivery;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.messaging.security.Role;
import io.micronaut.http.sse.Event;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class AttentionActsTest {

    private static final Desk.Person NIGHT = new Desk.Person("nightshift", Role.OPERATE, "session-2");

    @Test
    void othersSeeWhoIsOnItAndCanTakeOver() {
        Desk desk = DangerousActsTest.withSilentNode();
        Map<String, String> late = desk.form(ADMIN, "/act?do=claim&node=a");

        assertThat(desk.submit(NIGHT, desk.form(NIGHT, "/act?do=claim&node=a"))).contains("<h1>Accepted");

        assertThat(desk.submit(ADMIN, late)).contains("<h1>Refused", "nightshift");
        assertThat(text(desk.get(ADMIN, DangerousActsTest.OFF))).contains("nightshift has been working on node a");
        assertThat(text(desk.get(ADMIN, "/act?do=stop&guest=db"))).contains("nightshift has been working on node a");
        assertThat(desk.acts.forNode(desk.reading(), NIGHT, "a"))
                .extracting(Button::label)
                .contains("I am no longer on it")
                .doesNotContain("Take over");

        desk.act("/act?do=take-over&node=a");
        assertThat(desk.state.attention().claim(Subject.node("a")).orElseThrow().who())
                .isEqualTo("oncall");
        desk.act("/act?do=release&node=a");
        assertThat(desk.state.attention().claims()).isEmpty();
    }

    @Test
    void sessionsWithoutAProvenNameGetTheirOwnButtonsFromTheStream() {
        Desk desk = DangerousActsTest.withSilentNode();
        Desk.Person one = new Desk.Person("", Role.ADMINISTRATE, "session-3");
        Desk.Person other = new Desk.Person("", Role.ADMINISTRATE, "session-4");
        desk.submit(one, desk.form(one, "/act?do=claim&node=a", "who", "nightshift"));
        PageController pages = new PageController(
                SampleReadings.CONFIG, desk::reading, new EmptyPast(), desk.acts, new EventStreams());
        Function<Desk.Person, String> sentTo =
                person -> pages.updates(new Request("/stream", Map.of(), person)).next().stream()
                        .map(Event::getData)
                        .toList()
                        .toString();

        assertThat(sentTo.apply(one)).contains("I am no longer on it");
        assertThat(sentTo.apply(other)).contains("Take over").doesNotContain("I am no longer on it");
    }

    @Test
    void aTestAlertShowsTheResultThatTheLogRecords() {
        Desk desk = new Desk(null);
        Map<String, String> form = desk.form(NIGHT, "/act?do=test-alert");
        assertThat(desk.submit(NIGHT, form)).contains("Waiting for the result");

        AlertDelivery order = desk.state.attention().outbox().getFirst();
        desk.fold(
                "fence.reports",
                order.node(),
                new AlertReport(
                        order.node(),
                        order.incarnation(),
                        order.message().id(),
                        order.attempt(),
                        false,
                        "550 <nobody>",
                        desk.now));

        assertThat(desk.submit(NIGHT, form)).contains("The test alert failed", "550 &lt;nobody&gt;");
    }

    @Test
    void alertsAreSilencedUntilTheChosenTime() {
        Desk desk = new Desk(null);
        assertThat(desk.acts.forAlerts(desk.reading(), NIGHT))
                .extracting(Button::label)
                .containsExactly("Send a test alert");
        desk.decide(new OperatorCommand("1", "oncall", "", desk.now, new OperatorCommand.EnableAlerts(null)));
        String end = desk.now.plus(Duration.ofHours(1)).toString();
        assertThat(text(desk.get(NIGHT, "/act?do=silence"))).contains("value=\"" + end + "\"");
        Map<String, String> form = desk.form(NIGHT, "/act?do=silence", "why", "new switch", "choice", end);
        desk.now = desk.now.plusSeconds(90);

        desk.submit(NIGHT, form);

        assertThat(desk.state.attention().silence().endsAbout()).hasToString(end);
        desk.act("/act?do=end-silence");
        assertThat(desk.state.attention().silence()).isNull();
    }
}
