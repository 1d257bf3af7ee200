package dev.holdfast.console.manage;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.act.Acts;
import dev.holdfast.console.act.AnswerPage;
import dev.holdfast.console.act.AvailableActions;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Refusal;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Responses;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.console.live.Recent;
import dev.holdfast.console.page.Frame;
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
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The form of a task, and the page that follows its job. */
@Controller(produces = MediaType.ALL, consumes = MediaType.ALL)
@Requires(bean = Jobs.class)
@ExecuteOn(TaskExecutors.BLOCKING)
final class TaskController {

    /** A form that has lain open for longer may no longer mean what its person saw. */
    private static final Duration VALID_FOR = Duration.ofMinutes(15);

    private static final int OPEN_FORMS = 1024;
    private static final int LONGEST_VALUE = 1000;

    private final String cluster;
    private final Readings readings;
    private final Acts acts;
    private final Jobs jobs;
    private final EditForm edit;
    private final Recent<String, Instant> issued = new Recent<>(OPEN_FORMS);

    TaskController(ClusterConfig cluster, Readings readings, Acts acts, Jobs jobs) {
        this.cluster = cluster.name();
        this.readings = readings;
        this.acts = acts;
        this.jobs = jobs;
        this.edit = new EditForm(cluster, readings, acts, jobs);
    }

    @Get("/task")
    HttpResponse<String> ask(@RequestAttribute Request request) {
        if (EditForm.isMeant(request)) {
            return edit.ask(request);
        }
        return form(
                request,
                jobs.find(request).map(earlier -> earlier.form.parameters()).orElse(Map.of()),
                "");
    }

    @Post("/task")
    HttpResponse<String> send(@RequestAttribute Request request) {
        if (EditForm.isMeant(request)) {
            return edit.send(request);
        }
        String id = request.parameter("id").orElse("");
        if (jobs.find(request).isEmpty()) {
            Optional<String> problem = formOf(request).fields().stream()
                    .flatMap(field -> problem(field, request).stream())
                    .findFirst();
            if (problem.isEmpty()
                    && issued.get(id)
                            .filter(at ->
                                    at.plus(VALID_FOR).isAfter(readings.now().at()))
                            .isEmpty()) {
                problem = Optional.of("This form was too old, so it was not sent. Check it, and send it again.");
            }
            if (problem.isPresent()) {
                return form(request, request.parameters(), problem.get()).status(400);
            }
            jobs.start(Task.of(request), request, acts.nameOf(request));
        }
        return Responses.seeOther(Link.to("/task/answer", "id", id));
    }

    @Get("/task/answer")
    HttpResponse<String> answer(@RequestAttribute Request request) {
        Jobs.Job job = jobs.find(request)
                .orElseThrow(() -> new Refusal(404, "The console no longer knows this task. See the page Events."));
        Reading reading = readings.now();
        AnswerPage page = job.page(reading.secrets()::masked);
        TaskSubject subject = TaskSubject.of(
                job.task,
                job.form,
                guest -> job.task != Task.REMOVE
                        && reading.overview() != null
                        && reading.overview().state().guests().containsKey(guest));
        MutableHttpResponse<String> html = Responses.page(
                "act/answer.jte",
                Map.of(
                        "frame",
                        new Frame(cluster, page.title(), request.visitor()),
                        "page",
                        page,
                        "asked",
                        job.task.label() + (subject.name().isEmpty() ? "" : ": " + subject.name()),
                        "subject",
                        subject.page(),
                        "back",
                        subject.link()));
        return page.waits() ? html.header("Refresh", "1") : html;
    }

    private static Optional<String> problem(Task.Field field, Request request) {
        String value = request.parameter(field.name()).orElse("");
        if (value.length() > LONGEST_VALUE) {
            return Optional.of(field.label() + ": use " + LONGEST_VALUE + " characters at most.");
        }
        boolean isMissing = field.choices().isEmpty()
                ? field.required() && value.isEmpty()
                : !field.choices().contains(value);
        return isMissing ? Optional.of(field.label() + ": fill this in.") : Optional.empty();
    }

    /** @throws Refusal unless this visitor may do the task now */
    private TaskForm formOf(Request request) {
        Task task = Task.of(request);
        request.visitor().require(task.role());
        Reading reading = readings.now();
        if (!AvailableActions.isCurrent(reading)) {
            throw new Refusal(
                    409, "The console has no current data, so it changes nothing. The overview shows what is wrong.");
        }
        TaskForm form = new TaskForm(task, reading.overview().state(), request);
        if (!form.fits()) {
            throw new Refusal(
                    409,
                    "The state of " + (task.about() == Task.About.GUEST ? "that guest" : "the cluster")
                            + " does not allow this any more. Go back to see that state.");
        }
        return form;
    }

    private MutableHttpResponse<String> form(Request request, Map<String, String> typed, String problem) {
        Task task = Task.of(request);
        TaskForm form = formOf(request);
        TaskSubject subject = TaskSubject.of(task, request, form.state().guests()::containsKey);
        Map<String, String> values = new HashMap<>(typed);
        values.put("id", UUID.randomUUID().toString());
        values.put("guest", request.parameter("guest").orElse(""));
        request.parameter("image").ifPresent(image -> values.put("image", image));
        values.put("who", acts.nameOf(request));
        issued.put(values.get("id"), readings.now().at());
        String title = task.label() + (task.makesGuest() || subject.name().isEmpty() ? "" : ": " + subject.name());
        return Responses.page(
                "manage/task.jte",
                Map.of(
                        "frame",
                        new Frame(cluster, title, request.visitor()),
                        "task",
                        task,
                        "fields",
                        form.fields(),
                        "notes",
                        form.notes(),
                        "subject",
                        subject,
                        "values",
                        values,
                        "problem",
                        problem));
    }
}
