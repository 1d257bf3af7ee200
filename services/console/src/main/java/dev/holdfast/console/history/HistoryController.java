package dev.holdfast.console.history;

import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.why.Told;
import dev.holdfast.audit.why.Why;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Responses;
import dev.holdfast.console.page.Frame;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.WhyAnswer;
import dev.holdfast.view.receipt.ReceiptPage;
import dev.holdfast.view.receipt.ReceiptSecrets;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.RequestAttribute;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The pages of the past. With {@code part=1} an answer is a part of another page. */
@Controller(produces = MediaType.ALL)
@Requires(bean = JournalPast.class)
@ExecuteOn(TaskExecutors.BLOCKING)
final class HistoryController {

    static final int OUTAGES_ON_A_PAGE = 20;

    private final String cluster;
    private final JournalPast past;

    HistoryController(JournalPast past) {
        this.cluster = past.cluster();
        this.past = past;
    }

    @Get("/why")
    HttpResponse<String> why(@RequestAttribute Request request) {
        if (request.parameter("part").isEmpty()) {
            return page("history/whyPage.jte", "Why", request, explained(request, false));
        }
        try {
            return Responses.page("history/whyAnswer.jte", explained(request, true));
        } catch (Failure failure) {
            // htmx does not show an answer that has the status of an error.
            String again =
                    Link.to("/why", "decision", request.parameter("decision").orElse(null));
            return Responses.page("history/whyFailed.jte", Map.of("message", failure.getMessage(), "again", again));
        }
    }

    private Map<String, Object> explained(Request request, boolean isPart) {
        WhyAnswer answer = explain(request);
        Secrets secrets = past.secrets(
                answer.explanation().chain().stream().map(Told::decision).toList());
        return Map.of("answer", answer, "secrets", secrets, "isPart", isPart);
    }

    private WhyAnswer explain(Request request) {
        Function<Why, WhyAnswer> question = number(request, "decision")
                .<Function<Why, WhyAnswer>>map(decision -> why -> WhyAnswer.of(why, decision))
                .or(() -> request.parameter("guest").map(guest -> why -> WhyAnswer.of(why, guest, false)))
                .or(() -> request.parameter("node").map(node -> why -> WhyAnswer.of(why, node, true)))
                .orElseThrow(() -> Failure.badInput("Name a decision, guest or node, like /why?decision=23."));
        return past.ask(source -> source.history(note -> {}).why(Instant.MAX, question));
    }

    @Get("/outages")
    HttpResponse<String> outages(@RequestAttribute Request request) {
        if (request.parameter("part").isPresent()) {
            return Responses.page("history/outages.jte", Map.of("outages", past.outages(scope(request))));
        }
        String guest = request.parameter("guest").orElse(null);
        long before = number(request, "before").orElse(Long.MAX_VALUE);
        List<OutageList.Row> found =
                past.ask(source -> JournalPast.outages(source, guest, 0, before, OUTAGES_ON_A_PAGE + 1));
        List<OutageList.Row> rows = found.stream().limit(OUTAGES_ON_A_PAGE).toList();
        String older = found.size() > rows.size()
                ? Link.to("/outages", "guest", guest, "before", rows.getLast().number())
                : "";
        return page(
                "history/outagesPage.jte",
                "Outages",
                request,
                Map.of("outages", new OutageList(guest, rows, ""), "older", older));
    }

    @Get("/timeline")
    HttpResponse<String> timeline(@RequestAttribute Request request) {
        return Responses.page("history/timeline.jte", Map.of("timeline", past.timeline(scope(request))));
    }

    private static Scope scope(Request request) {
        return request.parameter("guest")
                .map(guest -> Scope.of("/guest", guest, request))
                .or(() -> request.parameter("node").map(node -> Scope.of("/node", node, request)))
                .orElseGet(() -> Scope.of("/", null, request));
    }

    @Get("/receipt")
    HttpResponse<String> receipt(@RequestAttribute Request request) {
        String subject = number(request, "event")
                .map(String::valueOf)
                .or(() -> request.parameter("guest"))
                .orElseThrow(() -> Failure.badInput("Name an outage, like /receipt?event=42. /outages lists them."));
        Receipt receipt = past.ask(source -> source.history(note -> {}).receipt(subject))
                .orElseThrow(
                        () -> Failure.badInput("No finished outage found for '" + subject + "'. /outages lists them."));
        Secrets secrets = past.ask(source -> ReceiptSecrets.of(source.history(note -> {}), receipt));
        String page = ReceiptPage.of(receipt, cluster, ZoneId.systemDefault(), secrets);
        return document(request, "outage-" + receipt.number(), page, ReceiptPage.style());
    }

    private static Optional<Long> number(Request request, String name) {
        return request.parameter(name).map(String::strip).map(value -> {
            if (!value.matches("\\d{1,18}")) {
                throw Failure.badInput(name + "=" + value + " is not the number of a decision.");
            }
            return Long.parseLong(value);
        });
    }

    private HttpResponse<String> page(String template, String title, Request request, Map<String, Object> parameters) {
        Map<String, Object> all = new HashMap<>(parameters);
        all.put("frame", new Frame(cluster, title, request.visitor(), null, request.path(), null));
        return Responses.page(template, all);
    }

    /** A page that is a file of its own may use its own style and nothing else. */
    static HttpResponse<String> document(Request request, String name, String page, String style) {
        String disposition = request.parameter("download").isPresent() ? "attachment" : "inline";
        return Responses.html(page)
                .header(
                        "Content-Security-Policy",
                        "default-src 'none'; style-src 'sha256-" + sha256(style)
                                + "'; img-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'")
                .header("Content-Disposition", disposition + "; filename=\"" + name + ".html\"");
    }

    private static String sha256(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }
}
