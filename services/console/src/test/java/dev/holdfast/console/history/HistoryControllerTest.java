package dev.holdfast.console.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.audit.history.History;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.console.http.Request;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand.Switchover;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.journal.WhyAnswer;
import dev.holdfast.view.receipt.ReceiptFiles;
import dev.holdfast.view.receipt.ReceiptSecrets;
import io.micronaut.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryControllerTest {

    private static final String SECRET = "marked-secret";

    @TempDir
    static Path folder;

    private static RecordedCluster cluster;
    private static Receipt failover;
    private static long answer;

    @BeforeAll
    static void aGuestWithSecretsFailsOverAndIsMoved() {
        GuestSpec plain = Guests.named("db");
        cluster = new RecordedCluster(
                folder,
                plain.toBuilder()
                        .set(GuestSpec::command, List.of("run", SECRET))
                        .set(GuestSpec::environment, Map.of("ANYTHING", SECRET))
                        .set(GuestSpec::address, null)
                        .set(GuestSpec::maxDataLoss, null)
                        .build());
        String first = cluster.run.runner("db").orElseThrow();
        cluster.then(new Action.PowerOff(first));
        cluster.reason = "<img src=x> password=typed bad licence " + SECRET;
        cluster.then(new Action.Ask(new Switchover("db", null)));
        try (JournalSource source = cluster.source()) {
            List<Receipt> receipts = source.history(note -> {}).receipts();
            failover = receipts.getFirst();
            answer = receipts.getLast().asked().answer().decision().sequence();
        }
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    void whySaysEachLineOfTheCommand() {
        long fencing = failover.phases().stream()
                .filter(phase -> phase.step() == Receipt.Step.FENCED)
                .findFirst()
                .orElseThrow()
                .line()
                .decision()
                .sequence();
        List<String> printed;
        try (JournalSource source = cluster.source()) {
            printed = source.history(note -> {})
                    .why(Instant.MAX, why -> WhyAnswer.of(why, String.valueOf(fencing), false))
                    .lines();
        }
        List<String> lines = printed.stream().map(HistoryControllerTest::words).toList();

        assertThat(lines).anyMatch(line -> line.startsWith("evidence")).anyMatch(line -> line.startsWith("proven"));
        assertThat(words(body("/why", "decision=" + fencing, "part=1"))).contains(lines);
        assertThat(words(body("/why", "decision=" + fencing))).contains(lines);
        assertThat(body("/why", "decision=" + fencing, "part=1")).doesNotContain("<html");
    }

    @Test
    void aReceiptIsTheFileOfTheCommandAndMayUseOnlyItsOwnStyle() throws Exception {
        Path file = folder.resolve("receipt.html");
        try (JournalSource source = cluster.source()) {
            ReceiptFiles.page(
                    file, failover, RecordedCluster.NAME, ReceiptSecrets.of(source.history(note -> {}), failover));
        }
        String page = Files.readString(file);
        String style = page.substring(page.indexOf("<style>") + "<style>".length(), page.indexOf("</style>"));
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(style.getBytes(UTF_8));

        HttpResponse<String> receipt = get("/receipt", "event=" + failover.number(), "download=1");

        assertThat(receipt.body()).isEqualTo(page);
        assertThat(receipt.header("Content-Security-Policy"))
                .contains(
                        "default-src 'none'",
                        "style-src 'sha256-" + Base64.getEncoder().encodeToString(hash) + "'")
                .doesNotContain("script-src");
        assertThat(receipt.header("Content-Disposition")).startsWith("attachment");
    }

    @Test
    void thePageThatADrillFilesShowsNoSecret() throws Exception {
        try (JournalSource source = cluster.source()) {
            History history = source.history(note -> {});
            Path page = ReceiptFiles.file(
                    folder.resolve("drills"), history.receipts().getLast(), RecordedCluster.NAME, history);

            assertThat(Files.readString(page)).contains("bad licence (masked)").doesNotContain(SECRET);
        }
    }

    @Test
    void markupIsTextAndNoSecretIsShown() {
        assertThat(List.of(body("/why", "decision=" + answer), body("/receipt", "guest=db")))
                .allMatch(page -> page.contains("&lt;img src=x&gt; password=(masked) bad licence (masked)"))
                .noneMatch(page -> page.contains("<img"));
        cluster.settled(new Scope("/", null, Range.HOUR, null));
        Map<String, String> answers = new HashMap<>(Map.of(
                "guest",
                body("/why", "guest=db"),
                "receipt",
                body("/receipt", "guest=db"),
                "outages",
                body("/outages"),
                "timeline",
                body("/timeline")));
        cluster.turns().stream()
                .flatMap(turn -> turn.decisions().stream())
                .filter(each -> each.decision().sequence() == answer
                        || each.decision().toString().contains(SECRET))
                .forEach(each -> answers.put(
                        each.decision().event().summary(),
                        body("/why", "decision=" + each.decision().sequence())));

        assertThat(answers.keySet()).anyMatch(summary -> summary.contains("declared"));
        assertThat(answers.values()).noneMatch(page -> page.contains(SECRET) || page.contains(" style="));
    }

    @Test
    void theTimelineMasksTheValuesOfEveryGuest(@TempDir Path own) {
        GuestSpec plain = Guests.named("db");
        Scope hour = new Scope("/", null, Range.HOUR, null);
        try (RecordedCluster other = new RecordedCluster(own, plain)) {
            String says = other.settled(hour).lanes().stream()
                    .flatMap(lane -> lane.spans().stream())
                    .map(Lanes.Span::says)
                    .filter(text -> text.length() >= 8)
                    .findFirst()
                    .orElseThrow();
            other.then(new Action.Declare(plain.toBuilder()
                    .set(GuestSpec::name, "web")
                    .set(GuestSpec::environment, Map.of("ANYTHING", says))
                    .set(GuestSpec::address, null)
                    .set(GuestSpec::port, plain.port() + 1)
                    .set(GuestSpec::maxDataLoss, null)
                    .build()));

            assertThat(other.settled(hour).lanes())
                    .flatExtracting(Lanes.Lane::spans)
                    .extracting(Lanes.Span::says)
                    .anyMatch(text -> text.contains("(masked)"))
                    .noneMatch(text -> text.contains(says));
        }
    }

    @Test
    void outagesLinkToTheirReceiptsAndCanBePagedAndFiltered() {
        String link = "/receipt?event=" + failover.number();

        assertThat(body("/outages")).contains(link, "failover from", "lost at most", "if its node was cut off");
        assertThat(body("/outages", "before=" + failover.number()))
                .doesNotContain(link)
                .contains("no finished outage");
        assertThat(body("/outages", "guest=other")).doesNotContain(link);
    }

    @Test
    void badValuesGetPlainMessages() {
        assertThatThrownBy(() -> get("/why")).hasMessageStartingWith("Name a decision");
        assertThatThrownBy(() -> get("/why", "decision=x")).hasMessage("decision=x is not the number of a decision.");
        assertThatThrownBy(() -> get("/receipt", "event=1")).hasMessageStartingWith("No finished outage");
        assertThatThrownBy(() -> get("/timeline", "at=noon")).hasMessageStartingWith("at=noon is not a time");
        assertThatThrownBy(() -> get("/timeline", "range=1y")).hasMessageContaining("Use outage, 1h or 1d");
        assertThat(body("/why", "decision=99999", "part=1")).contains("does not hold decision 99999");
    }

    /** What a reader sees, with single spaces. */
    private static String text(String html) {
        return html.replace("<span class=\"vh\">decision </span>", "")
                .replaceAll("<[^>]+>", " ")
                .replace("&#39;", "'")
                .replaceAll("\\s+", " ")
                .strip();
    }

    /** A page has a new line, or "is to", where the command has a colon. */
    private static String words(String html) {
        return text(html).replaceAll(" is to |[: ]", "");
    }

    private static String body(String path, String... parameters) {
        return get(path, parameters).body();
    }

    private static HttpResponse<String> get(String path, String... parameters) {
        Map<String, String> query = Arrays.stream(parameters)
                .collect(Collectors.toMap(each -> each.split("=")[0], each -> each.split("=")[1]));
        HistoryController controller = new HistoryController(cluster.past);
        Request request = new Request(path, query, null);
        return switch (path) {
            case "/why" -> controller.why(request);
            case "/outages" -> controller.outages(request);
            case "/receipt" -> controller.receipt(request);
            default -> controller.timeline(request);
        };
    }
}
