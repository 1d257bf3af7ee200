package dev.holdfast.e2e;

import static dev.holdfast.e2e.ConsolePage.OLD;
import static dev.holdfast.e2e.ConsolePage.WELL;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.NodeEvent.NodeSuspected;
import dev.holdfast.lab.roles.QuorumTask;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.browser.Browser;
import dev.holdfast.view.browser.Tab;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.Timeline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** The console in Chromium, used by keyboard alone, and the alerts of its cluster. SecurityIT has its login. */
@Order(21)
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {

    private static final String GUEST = "shop-db";
    private static final String MARKUP = "<img src=x onerror=alert(1)>";
    private static final Duration CHECK = Duration.ofSeconds(90);

    private TestCluster cluster;
    private AlertReceivers receivers;
    private ConsoleProcess console;
    private Browser browser;
    private ConsolePage page;

    @BeforeAll
    void start() throws Exception {
        Browser.orSkip();
        cluster = TestCluster.withDatabase(GUEST, Duration.ofSeconds(10));
        // The class before may have left a new controller. Decisions pause when the leaders follow it.
        new Leaders(cluster).awaitTogether();
        cluster.awaitCalm();
        receivers = new AlertReceivers();
        Path file = receivers.describe(cluster.folder().resolve("alerts.yaml"));
        cluster.holdfast(ExitCode.OK, "alerts", "set", file.toString(), "--settle", "2s");
        console = new ConsoleProcess(
                cluster.folder(), "--data", cluster.machines().data().toString());
        browser = Browser.start(cluster.folder().resolve("browser"));
        page = new ConsolePage(browser.newTab());
        page.tab().resize(1280, 860, false);
        page.tab().open(console.address());
        page.await("#verdict");
    }

    @BeforeEach
    void allIsWell() throws Exception {
        page.tab().open(console.url("/"));
        page.await(WELL);
        page.tab().complaints().clear();
    }

    @AfterAll
    void stop() throws Exception {
        if (receivers != null) {
            cluster.holdfast("alerts", "off");
        }
        for (AutoCloseable each : new AutoCloseable[] {browser, console, receivers, cluster}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @Test
    @Order(1)
    void itSaysThatAllIsWellAndNamesEveryGuestAndNode() throws Exception {
        assertThat(page.text("#sentence")).startsWith("All is well");
        assertThat(cluster.holdfast(ExitCode.OK, "status", "--short")).startsWith("All is well");
        assertThat(page.text("#row-guest-" + GUEST + "[data-on=" + cluster.owner() + "]"))
                .contains("answers");
        for (String node : cluster.machines().config().nodes()) {
            assertThat(page.text("#row-node-" + node)).contains("live");
        }
        assertThat(page.green()).isNotEmpty();
        page.proveAccessible("console-well");
        assertThat(page.tab().complaints()).isEmpty();
    }

    @Test
    @Order(2)
    void aPulledPlugIsShownAtOnceAndExplainedAndReachesPeople() throws Exception {
        String owner = cluster.owner();
        String notWell = "#verdict:not([data-state=well])";
        String moved = "#row-guest-" + GUEST + "[data-tone=ok]:not([data-on=" + owner + "])";
        page.watchFor(notWell);
        page.watchFor(moved);
        Instant before = Instant.now();
        try (Timeline log = Timeline.fromNow(cluster.access())) {
            cluster.silenceAndKill(owner);
            Seen suspected = await(log, NodeSuspected.class);
            Seen fenced = await(log, NodeFenced.class);
            Seen recovered = await(log, GuestRecovered.class);

            within(2, "sentence after the suspicion", suspected.at(), page.came(notWell));
            within(2, "guest on its new node after the decision", recovered.at(), page.came(moved));
            page.await("#sentence", "no other");
            assertThat(cluster.holdfast(ExitCode.FAILED, "status", "--short")).contains("no other");
            page.await("#outages", "Receipt");
            page.proveAccessible("console-node-lost");
            whyAndReceiptAreThoseOfTheCommands(fenced.decision(), recovered.decision());
        }
        thePastIsThatOfStatus(before, owner);
        somebodyIsOnIt(owner);
        assertThat(page.tab().complaints()).isEmpty();

        cluster.await(
                "the failover is told",
                CHECK,
                () -> !receivers.got("failover", "node/" + owner).isEmpty());
        cluster.healLinks();
        cluster.start(owner);
        cluster.await(
                "its end is told",
                CHECK,
                () -> !receivers.got("over", "node/" + owner).isEmpty());
        assertThat(receivers
                        .got("failover", "node/" + owner)
                        .getFirst()
                        .get("text")
                        .asText())
                .contains(GUEST);
    }

    /** A decision, and when another reader of the log had it. */
    private record Seen(long decision, Instant at) {}

    private static Seen await(Timeline log, Class<?> event) {
        for (Instant end = Instant.now().plus(CHECK); Instant.now().isBefore(end); ) {
            for (Occurrence each : log.poll(Duration.ofMillis(100))) {
                if (each instanceof Occurrence.Decided decided
                        && event.isInstance(decided.decision().event())) {
                    return new Seen(decided.decision().sequence(), Instant.now());
                }
            }
        }
        throw new AssertionError("no " + event.getSimpleName());
    }

    private void whyAndReceiptAreThoseOfTheCommands(long fenced, long recovered) throws Exception {
        page.tab().open(console.url("/events"));
        page.use("#event-" + fenced + " summary");
        page.await("#event-" + fenced + " .why-facts");
        String said =
                cluster.holdfast(ExitCode.OK, "why", String.valueOf(fenced)).replaceAll("\\s+", " ");
        JsonNode facts =
                page.tab().evaluate("[...document.querySelectorAll('details[open] dd')].map(each => each.innerText)");
        assertThat(facts).isNotEmpty().allSatisfy(fact -> assertThat(said).contains(fact.asText()));

        Path file = cluster.folder().resolve("receipt.html");
        cluster.holdfast(ExitCode.OK, "receipt", String.valueOf(recovered), "--html", file.toString());
        assertThat(page.fetch("/receipt?event=" + recovered, "")).isEqualTo("200 " + Files.readString(file));
    }

    private void thePastIsThatOfStatus(Instant beforeThePull, String owner) throws Exception {
        page.tab().open(console.url("/"));
        page.reach("#moment");
        long last = page.tab().evaluate("document.activeElement.valueAsNumber").asLong();
        for (long second = last; second >= beforeThePull.getEpochSecond(); second--) {
            page.tab().press(Tab.Key.LEFT);
        }
        page.await("#sentence", "As of");
        String at = page.tab()
                .evaluate("new URLSearchParams(location.search).get('at')")
                .asText();
        String shownOn = page.tab()
                .evaluate("document.querySelector('[data-guest]').dataset.on")
                .asText();
        assertThat(shownOn).isEqualTo(owner);
        assertThat(cluster.holdfast(ExitCode.OK, "status", "--at", at))
                .containsPattern(Pattern.quote(GUEST) + " +running +" + shownOn + " ");
        assertThat(page.text(".acts")).isNull();
        page.use("#back-to-now");
        page.await("#row-guest-" + GUEST + ":not([data-on=" + owner + "])");
    }

    private void somebodyIsOnIt(String node) throws Exception {
        String need = "#needs [data-need=node][data-subject=" + node + "] ";
        page.use(need + "a[href*='do=claim']");
        answer("nightshift", MARKUP, "Accepted");
        page.tab().open(console.url("/"));
        assertThat(page.await(need + ".claim")).contains("nightshift", MARKUP);
        assertThat(cluster.holdfast("trouble", "claim", node, "--who", "dayshift")
                        .text())
                .contains("nightshift");
    }

    private void answer(String who, String why, String expected) throws Exception {
        page.fill("#act-why", why);
        page.fill("#act-who", who);
        page.use("#act button");
        page.await(".act:has(#answer):not(:has(progress))");
        assertThat(page.text(".act")).contains(expected);
    }

    @Test
    @Order(3)
    void itActsAndShowsTheAnswerOfTheLog() throws Exception {
        String owner = cluster.owner();
        page.use("#row-guest-" + GUEST + " a");
        page.use("a[href*='do=switch-over']");
        page.choose("input[name=choice]");
        answer("nightshift", "a rehearsal", "moving " + GUEST + " to");
        cluster.awaitAnsweringElsewhere(owner);
        assertThat(cluster.holdfast(ExitCode.OK, "events")).containsPattern("nightshift.* Switchover .*a rehearsal");

        page.tab().open(console.url("/"));
        page.use("a[href*='do=test-alert']");
        answer("nightshift", "", "sent");
        assertThat(receivers.got("test", "")).hasSize(1);
        assertThat(page.tab().complaints()).isEmpty();
        cluster.proveSafety();
    }

    @Test
    @Order(4)
    void aFrozenOrKilledConsoleNeverLooksWellAndThePageCatchesUp() throws Exception {
        String spare = cluster.machines().config().nodes().stream()
                .filter(node -> !node.equals(cluster.owner()))
                .findFirst()
                .orElseThrow();
        turnsOld("console frozen", () -> console.signal("STOP"));
        cluster.holdfast(ExitCode.OK, "node", "maintenance", "on", spare, "--why", "while frozen");
        console.signal("CONT");
        page.await("#verdict[data-state=trouble]", "Node " + spare);
        page.await("#event-rows", "while frozen");

        turnsOld("console killed", console::kill);
        cluster.holdfast(ExitCode.OK, "node", "maintenance", "off", spare, "--why", "while dead");
        page.watchFor(WELL);
        console.start();
        page.came(WELL);
        page.await("#event-rows", "while dead");
    }

    @Test
    @Order(5)
    @Tag("release")
    void aLogThatStandsStillNeverLooksWellAndEachVoterSaysSo() throws Exception {
        assertThat(receivers.got("trouble", "cluster"))
                .as("reports while there was a quorum")
                .isEmpty();
        turnsOld("log still", cluster::cutAll);
        page.proveAccessible("console-old");
        cluster.await(
                "all voters report",
                CHECK,
                () -> receivers.got("trouble", "cluster").size() >= 3);
        page.watchFor(WELL);
        cluster.healLinks();
        page.came(WELL);
        assertThat(receivers.got("trouble", "cluster"))
                .extracting(message -> message.get("node").asText())
                .containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    @Order(6)
    @Tag("release")
    void heartbeatsThatNobodyDecidesUponNeverLookWell() throws Exception {
        List<String> nodes = cluster.machines().config().nodes();
        try (QuorumTask task = new QuorumTask(cluster.processes())) {
            for (String node : nodes) {
                task.pause(node);
            }
            page.await("#sentence", "nothing is being decided");
            assertThat(cluster.holdfast(ExitCode.FAILED, "status", "--short")).contains("Nothing was decided for");
            for (String node : nodes) {
                task.resume(node);
            }
        }
        page.await(WELL);
    }

    private interface Fault {
        void happen() throws Exception;
    }

    private void turnsOld(String what, Fault fault) throws Exception {
        page.watchFor(OLD);
        fault.happen();
        within(6, what + ", page old", Instant.now(), page.came(OLD));
        assertThat(page.text("body")).doesNotContain("All is well");
        assertThat(page.green()).isEmpty();
        assertThat(page.tab().seen(".acts")).isNull();
    }

    private static void within(int seconds, String what, Instant from, Instant to) {
        System.out.printf(
                "measured: %s: %d ms%n", what, Duration.between(from, to).toMillis());
        assertThat(Duration.between(from, to)).as(what).isLessThan(Duration.ofSeconds(seconds));
    }

    @Test
    @Order(7)
    @Tag("release")
    void eightTabsShowAnErrorAsTextAndNoneShowsASecret() throws Exception {
        List<ConsolePage> tabs = new ArrayList<>(List.of(page));
        while (tabs.size() < 8) {
            tabs.add(new ConsolePage(browser.newTab()));
            tabs.getLast().tab().open(console.url("/"));
        }
        Path file = Files.writeString(cluster.folder().resolve("broken.yaml"), """
                name: broken
                port: 1999
                command: [/bin/sh, -c, 'exec sleep 600', marked-argument]
                environment: {LICENCE: marked-variable}
                probe:
                  kind: command
                  command: [/bin/sh, -c, 'echo "%s rejects marked-variable"; exit 1']
                  interval: 500ms
                  timeout: 500ms
                  startWithin: 2s
                """.formatted(MARKUP));
        assertThat(cluster.holdfast("guest", "add", file.toString()).text())
                .contains("Saved the specification of broken");

        for (ConsolePage each : tabs) {
            each.await("#verdict[data-state=trouble]");
            each.await("#event-rows", MARKUP + " rejects (masked)");
            assertThat(each.tab().complaints()).isEmpty();
            assertThat(each.tab().requested()).allMatch(url -> url.startsWith(console.url("/")));
        }
        for (ConsolePage each : tabs.subList(1, 8)) {
            each.tab().close();
        }
        long failed = page.tab().evaluate("""
                [...document.querySelectorAll('.events > li')].find(each => each.innerText.includes('rejects')).id.slice(6)
                """).asLong();
        assertThat(page.fetch("/why?decision=" + failed, "")).contains("rejects (masked)");
        for (String path : List.of(
                "/",
                "/guests",
                "/guest?name=broken",
                "/node?name=a",
                "/copies",
                "/events",
                "/outages",
                "/act?do=stop&guest=broken",
                "/why?decision=" + failed,
                "/?at=" + Instant.now())) {
            assertThat(page.fetch(path, "")).as(path).startsWith("200").doesNotContain("marked-", MARKUP);
        }
        assertThat(page.stream("/stream?of=/guest&name=broken"))
                .contains("broken")
                .doesNotContain("marked-");
        cluster.holdfast(ExitCode.OK, "guest", "remove", "broken");
    }

    @Test
    @Order(8)
    @Tag("release")
    void aSiteIsNeverShownUnderTheNameOfAnother() throws Exception {
        try (TwoSites sites = new TwoSites(cluster, browser)) {
            sites.proveThatWestIsNotTakenForEast();
        }
        cluster.proveSafety();
    }

    @Test
    @Order(9)
    @Tag("release")
    void norUnderThatOfOneThatWasReadUntilItDied() throws Exception {
        try (TwoSites sites = new TwoSites(cluster, browser)) {
            sites.letEastLiveAndDie();
            sites.proveThatWestIsNotTakenForEast();
        }
    }
}
