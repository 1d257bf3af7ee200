package dev.holdfast.console.history;

import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.why.Told;
import dev.holdfast.audit.why.Why;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Response;
import dev.holdfast.console.http.Route;
import dev.holdfast.console.http.Templates;
import dev.holdfast.console.page.Frame;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.WhyAnswer;
import dev.holdfast.view.receipt.ReceiptPage;
import dev.holdfast.view.receipt.ReceiptSecrets;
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
final class HistoryRoutes {

    static final int OUTAGES_ON_A_PAGE = 20;

    private static final String RECEIPT_POLICY = policyFor(ReceiptPage.style());

    private final String cluster;
    private final JournalPast past;

    HistoryRoutes(String cluster, JournalPast past) {
        this.cluster = cluster;
        this.past = past;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/why", this::why),
                Route.get("/outages", this::outages),
                Route.get("/receipt", this::receipt),
                Route.get("/timeline", this::timeline));
    }

    private Response why(Request request) {
        if (request.parameter("part").isEmpty()) {
            return page("history/whyPage.jte", "Why", request, explained(request, false));
        }
        try {
            return html("history/whyAnswer.jte", explained(request, true));
        } catch (Failure failure) {
            // htmx does not show an answer that has the status of an error.
            String again =
                    Link.to("/why", "decision", request.parameter("decision").orElse(null));
            return html("history/whyFailed.jte", Map.of("message", failure.getMessage(), "again", again));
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

    private Response outages(Request request) {
        if (request.parameter("part").isPresent()) {
            return html("history/outages.jte", Map.of("outages", past.outages(scope(request))));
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

    private Response timeline(Request request) {
        return html("history/timeline.jte", Map.of("timeline", past.timeline(scope(request))));
    }

    private static Scope scope(Request request) {
        return request.parameter("guest")
                .map(guest -> Scope.of("/guest", guest, request))
                .or(() -> request.parameter("node").map(node -> Scope.of("/node", node, request)))
                .orElseGet(() -> Scope.of("/", null, request));
    }

    private Response receipt(Request request) {
        String subject = number(request, "event")
                .map(String::valueOf)
                .or(() -> request.parameter("guest"))
                .orElseThrow(() -> Failure.badInput("Name an outage, like /receipt?event=42. /outages lists them."));
        Receipt receipt = past.ask(source -> source.history(note -> {}).receipt(subject))
                .orElseThrow(
                        () -> Failure.badInput("No finished outage found for '" + subject + "'. /outages lists them."));
        Secrets secrets = past.ask(source -> ReceiptSecrets.of(source.history(note -> {}), receipt));
        String disposition = request.parameter("download").isPresent() ? "attachment" : "inline";
        return new Response.Content(
                200,
                "text/html; charset=utf-8",
                ReceiptPage.of(receipt, cluster, ZoneId.systemDefault(), secrets)
                        .getBytes(StandardCharsets.UTF_8),
                Map.of(
                        "Content-Security-Policy",
                        RECEIPT_POLICY,
                        "Content-Disposition",
                        disposition + "; filename=\"outage-" + receipt.number() + ".html\""));
    }

    private static Optional<Long> number(Request request, String name) {
        return request.parameter(name).map(String::strip).map(value -> {
            if (!value.matches("\\d{1,18}")) {
                throw Failure.badInput(name + "=" + value + " is not the number of a decision.");
            }
            return Long.parseLong(value);
        });
    }

    private Response page(String template, String title, Request request, Map<String, Object> parameters) {
        Map<String, Object> all = new HashMap<>(parameters);
        all.put("frame", new Frame(cluster, title, request.visitor(), null, request.path(), null));
        return html(template, all);
    }

    private static Response html(String template, Map<String, Object> parameters) {
        return Response.html(Templates.render(template, parameters));
    }

    /** A page that is a file of its own may use its own style and nothing else. */
    static String policyFor(String style) {
        return "default-src 'none'; style-src 'sha256-" + sha256(style)
                + "'; img-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";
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
