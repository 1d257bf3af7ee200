package dev.holdfast.console.act;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Responses;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.console.live.Recent;
import dev.holdfast.console.page.Frame;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.Failure;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.RequestAttribute;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The three steps of an act: the question, the form that is posted, and the page of the answer. */
@Controller(produces = MediaType.ALL, consumes = MediaType.ALL)
@Requires(bean = Acts.class)
@ExecuteOn(TaskExecutors.BLOCKING)
final class ActController {

    private static final int DRAFTS = 64;
    private static final int BAD_FORM = 400;
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;

    private final ClusterConfig cluster;
    private final Readings readings;
    private final Outbox outbox;
    private final Names names;
    /** What was typed, by session and command, for "Ask again". */
    private final Recent<String, Typed> drafts = new Recent<>(DRAFTS);

    ActController(ClusterConfig cluster, Readings readings, Acts acts) {
        this.cluster = cluster;
        this.readings = readings;
        this.outbox = acts.outbox();
        this.names = acts.names();
    }

    @Get("/act")
    HttpResponse<String> ask(@RequestAttribute Request request) {
        Intent intent = Intent.of(request);
        Visitor visitor = request.visitor();
        Reading reading = readings.now();
        String id = Form.idOf(request).orElseGet(() -> UUID.randomUUID().toString());
        return obstacle(intent, id, visitor, reading).orElseGet(() -> {
            Typed typed = drafts.get(visitor.token() + id).orElseGet(() -> Typed.nothing(names.of(visitor)));
            return question(200, fresh(intent, id, typed, reading), visitor, reading, List.of(), Map.of());
        });
    }

    @Post("/act")
    HttpResponse<String> send(@RequestAttribute Request request) {
        Form form = Form.of(request);
        Intent intent = form.intent();
        Visitor visitor = request.visitor();
        Reading reading = readings.now();
        if (!form.cluster().equals(cluster.clusterId())) {
            return notSent(
                    CONFLICT,
                    intent,
                    visitor,
                    "This form is of another cluster",
                    "This console shows " + cluster.name() + ". Check the address in your browser.",
                    "");
        }
        drafts.put(visitor.token() + form.id(), form.typed());
        return obstacle(intent, form.id(), visitor, reading).orElseGet(() -> {
            if (form.isExpired(reading.at())) {
                String notice = "Your form was older than " + Form.VALID_FOR.toMinutes()
                        + " minutes, so it was not sent. " + "These are the facts now: read them again.";
                return question(
                        CONFLICT,
                        fresh(intent, form.id(), form.typed(), reading),
                        visitor,
                        reading,
                        List.of(notice),
                        Map.of());
            }
            Map<String, String> errors = form.errors(visitor, reading.at());
            if (!errors.isEmpty()) {
                // The form keeps what was seen at first: a person who corrects a field does not read the facts again.
                return question(BAD_FORM, form, visitor, reading, List.of(), errors);
            }
            OperatorCommand command = form.command(visitor, reading.at());
            Optional<List<String>> refusal = CostNotes.refusal(command.request(), reading.overview());
            if (refusal.isPresent()) {
                return notSent(
                        CONFLICT,
                        intent,
                        visitor,
                        "Refused: guests would end",
                        reading.secrets().masked(String.join(" ", refusal.get())),
                        intent.question(null));
            }
            names.remember(visitor, command.who());
            outbox.send(visitor, command);
            return Responses.seeOther(intent.answer(form.id()));
        });
    }

    @Get("/act/answer")
    HttpResponse<String> answer(@RequestAttribute Request request) {
        Intent intent = Intent.of(request);
        String id = Form.idOf(request)
                .orElseThrow(() -> Failure.badInput("This link names no command. See the page Events."));
        Reading reading = readings.now();
        AnswerPage page = new Answers(intent, id, reading).page(outbox.status(id));
        return show(200, page.masked(reading.secrets()::masked), intent, request.visitor());
    }

    /** What is shown in the place of a question, and of sending its form. */
    private Optional<HttpResponse<String>> obstacle(Intent intent, String id, Visitor visitor, Reading reading) {
        if (!intent.isOpenTo(visitor.role())) {
            return Optional.of(notSent(
                    FORBIDDEN,
                    intent,
                    visitor,
                    "You may not do this",
                    "You have the role " + visitor.role() + ", but this needs the role " + intent.role() + ".",
                    ""));
        }
        if (outbox.isTaken(id) || new Answers(intent, id, reading).isAnswered()) {
            return Optional.of(Responses.seeOther(intent.answer(id)));
        }
        return AvailableActions.isCurrent(reading)
                ? Optional.empty()
                : Optional.of(notSent(
                        CONFLICT,
                        intent,
                        visitor,
                        "The console has no current data",
                        "It acts only while heartbeats arrive and are decided on. The overview shows what is wrong.",
                        intent.question(id)));
    }

    private Form fresh(Intent intent, String id, Typed typed, Reading reading) {
        return new Form(
                intent, id, cluster.clusterId(), reading.at(), Questions.seen(intent, reading.overview()), typed);
    }

    private HttpResponse<String> question(
            int status, Form form, Visitor visitor, Reading reading, List<String> first, Map<String, String> errors) {
        String person = names.of(visitor);
        Question question = Questions.about(form.intent(), reading, person).masked(reading.secrets()::masked);
        List<String> notices = new ArrayList<>(first);
        new AttentionQuestions(reading.overview().state(), form.intent().subject())
                .others(person)
                .forEach(notice -> notices.add(reading.secrets().masked(notice)));
        Frame frame = new Frame(cluster.name(), question.title(), visitor);
        return Responses.page(
                        "act/question.jte",
                        Map.of("frame", frame, "page", QuestionPage.of(question, notices, form, errors)))
                .status(question.isPossible() ? status : CONFLICT);
    }

    private HttpResponse<String> notSent(
            int status, Intent intent, Visitor visitor, String title, String reason, String again) {
        AnswerPage page = AnswerPage.ended(title, "bad", reason, "Nothing was sent now.");
        return show(status, page.askAgainAt(again), intent, visitor);
    }

    private HttpResponse<String> show(int status, AnswerPage page, Intent intent, Visitor visitor) {
        MutableHttpResponse<String> html = Responses.page(
                        "act/answer.jte",
                        Map.of(
                                "frame", new Frame(cluster.name(), page.title(), visitor),
                                "page", page,
                                "asked", intent.toString(),
                                "subject", intent.subject().toString(),
                                "back", intent.page()))
                .status(status);
        // A longer wait leaves time to read the page and to reach its links by keyboard.
        String seconds = page.tone().isEmpty() ? "1" : "10";
        return page.waits() ? html.header("Refresh", seconds) : html;
    }
}
