package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.backup.work.TestGuests;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.NodeReadiness;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolState;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.PeerPaths;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.StorageState;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.node.metrics.BackupMetricsTest;
import dev.holdfast.node.metrics.GuestUse;
import dev.holdfast.node.metrics.LogDiskRoom;
import dev.holdfast.node.metrics.Measures;
import dev.holdfast.replication.CopyStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alert rules and dashboard: whether they do what they say, and whether a node serves what they ask for. */
class PrometheusRulesTest {

    private static final Path TOP = Path.of("../..");
    private static final Path RULES = TOP.resolve("infra/prometheus/holdfast.rules.yml");
    private static final Path RULES_TEST = TOP.resolve("infra/prometheus/holdfast.rules.test.yml");
    private static final Path DASHBOARD = TOP.resolve("infra/grafana/holdfast.json");
    private static final Path DOCUMENT = TOP.resolve("docs/metrics.md");
    private static final Path PROMTOOL = Path.of("/usr/bin/promtool");

    /** A metric, not a recorded view: those have colons. */
    private static final Pattern METRIC =
            Pattern.compile("(?<![\\w:])(?:holdfast|jvm|process|system)_[a-z_]+(?![\\w:(])");

    /** One line of a rule that holds an expression, or a field of the dashboard that does. */
    private static final Pattern EXPRESSION = Pattern.compile("^ *\"?expr\"?: (.*)$", Pattern.MULTILINE);

    @Test
    @Tag("long")
    void theRulesAreValid() throws IOException, InterruptedException {
        promtool("check", "rules", RULES.toString());
    }

    @Test
    @Tag("long")
    void theAlertsComeWhenTheyShould() throws IOException, InterruptedException {
        promtool("test", "rules", RULES_TEST.toString());
    }

    private static void promtool(String... arguments) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(PROMTOOL), "the alert rules are not tested: promtool is missing: infra/ci/prepare, "
                + "or apt-get install --no-install-recommends prometheus");
        ProcessBuilder builder = new ProcessBuilder(PROMTOOL.toString());
        builder.command().addAll(List.of(arguments));
        Process process = builder.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(said).isZero();
    }

    @Test
    void everyAlertIsTested() throws IOException {
        Set<String> alerts = found(Pattern.compile("- alert: (\\w+)"), Files.readString(RULES));
        String tests = Files.readString(RULES_TEST);

        assertThat(alerts).isNotEmpty().allMatch(tests::contains);
    }

    @Test
    void aNodeServesEveryMetricThatRulesAndDashboardName() throws IOException {
        Set<String> served = served();

        assertThat(named(RULES)).isNotEmpty().isSubsetOf(served);
        assertThat(named(DASHBOARD)).isNotEmpty().isSubsetOf(served);
    }

    @Test
    void theDashboardShowsEveryRecordedViewThatItNamesAndNoOther() throws IOException {
        Set<String> recorded = found(Pattern.compile("- record: (\\S+)"), Files.readString(RULES));

        assertThat(found(Pattern.compile("(holdfast:[a-z_:]+)"), Files.readString(DASHBOARD))).isSubsetOf(recorded);
    }

    @Test
    void everyMetricOfANodeIsDocumentedAndEveryDocumentedOneIsServed() throws IOException {
        Set<String> own = served().stream()
                .filter(name -> name.startsWith("holdfast_"))
                .map(name -> name.replaceFirst("_seconds_(bucket|count|sum|max)$", "_seconds"))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(found(Pattern.compile("^\\| `(holdfast_\\w+)` \\|", Pattern.MULTILINE), Files.readString(DOCUMENT)))
                .isEqualTo(own);
    }

    private static Set<String> named(Path file) throws IOException {
        return found(EXPRESSION, Files.readString(file)).stream()
                // Labels and their values are no metrics.
                .map(expression -> expression.replaceAll("\\{[^}]*}", ""))
                .flatMap(expression -> METRIC.matcher(expression).results())
                .map(result -> result.group())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> found(Pattern pattern, String text) {
        Set<String> found = new TreeSet<>();
        Matcher matcher = pattern.matcher(text);
        while (matcher.find()) {
            found.add(matcher.group(1));
        }
        return found;
    }

    /** The names of all that a node serves to which everything has happened. */
    private static Set<String> served() {
        try (Measures node = new Measures()) {
            node.copies = List.of(
                    new CopyStatus("db", "b", Optional.of(Duration.ofSeconds(1)), 1, Duration.ofSeconds(1), 0, false, 1, 0,
                            OptionalLong.of(1)));
            node.pool = new PoolHealth("tank", PoolState.ONLINE, 2, 1, 0, Measures.NOW, "");
            node.nodes = List.of(NodeState.absent("a").withReadiness(new NodeReadiness(new Incarnation(1, 1), Duration.ZERO, 0)));
            node.certificates = Map.of("heartbeat", Measures.NOW.plusSeconds(60));
            node.guests = List.of(BackupMetricsTest.backedUp().edited(edit -> {
                edit.replicas = Map.of("a", TestGuests.REPLICA);
                edit.disks = Map.of("system.raw", 1L);
            }));
            node.uses = List.of(new GuestUse("db", 1, 1, 1L, 1L));
            node.lag = OptionalLong.of(0);
            GuardReport guard = new GuardReport(Map.of(), true, Map.of("b", new PeerPaths(1, List.of())), null);
            node.promises = Optional.of(new PromiseStatus(guard, Duration.ofSeconds(1), Duration.ZERO, false));
            node.logDisk = Optional.of(new LogDiskRoom(2, 1));
            node.tally.decided(Measures.decided(new GuestRecovered(
                    "db", "b", 4, Duration.ofSeconds(11), null, null, null, null, "a/1.1", Duration.ZERO, null)));
            FenceLevel bmc = new FenceLevel("bmc", "fence_ipmilan", Map.of(), Map.of(), List.of(), Duration.ofSeconds(5));
            ClusterSettings settings = new ClusterSettings(1, "id", "topic", List.of("a", "b", "c"), Timing.FAST, Duration.ZERO, 3, "", "")
                    .nextWithFencing(new FencingSettings(null, Duration.ZERO, null, Map.of("a", List.of(bmc))), "", "");
            node.cluster = Optional.of(new ClusterView(settings, false, null, null, 0, List.of(), Attention.NONE, StorageState.NONE, null, null));
            node.tally.silences().read(
                    new Heartbeat("a", "topic", new Incarnation(1, 1), "boot", 1, Map.of(), 0, -1, Duration.ZERO, Duration.ZERO,
                            Duration.ZERO, "process", 1, Map.of(), null),
                    0);
            awaitPause(node);
            return node.values().keySet().stream()
                    .map(series -> series.replaceFirst("\\{.*", ""))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /** A pause of the collector is a series only once there was one, and news of it comes from a thread of the JVM. */
    private static void awaitPause(Measures node) {
        System.gc();
        for (int left = 200; left > 0 && !node.text().contains("jvm_gc_pause_seconds_count"); left--) {
            LockSupport.parkNanos(50_000_000);
        }
    }
}
