package dev.holdfast.console.sites;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.page.GuestRow;
import dev.holdfast.console.page.Verdict;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.overview.Overview;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the process of one site says of its cluster, as one line of its pipe.
 *
 * @param clusterId empty, like the name, if cluster.yaml cannot be read
 * @param problem why the log is not being read; empty while it is
 * @param age of the newest heartbeat; null if that is not known
 * @param facts null until the log has been read
 */
public record Summary(String name, String clusterId, String problem, Duration age, Facts facts) {

    /** Sets these lines apart from what the JVM itself may print. */
    private static final String MARK = "site";

    private static final int LONGEST_TEXT = 600;

    /**
     * The state of a cluster in a few numbers.
     *
     * @param state {@code WELL}, {@code WARNING} or {@code FAILING}
     * @param advice for the worst finding; empty if there is none
     * @param oldestCopy the most that a guest would lose with its node; null if none runs, or one has no copy
     */
    public record Facts(
            SiteState state,
            String sentence,
            String advice,
            int liveNodes,
            int nodes,
            int answering,
            int guests,
            Duration oldestCopy) {}

    static Summary of(ClusterConfig config, Reading reading) {
        Overview overview = reading.overview();
        Secrets secrets = reading.secrets();
        return new Summary(
                config.name(),
                config.clusterId(),
                shown(problem(reading), secrets),
                overview == null ? null : overview.age(),
                overview == null ? null : facts(overview, secrets));
    }

    private static String problem(Reading reading) {
        return reading.promised()
                        .says()
                        .filter(_ -> !reading.problem().isEmpty())
                        .map(says -> says + ". ")
                        .orElse("")
                + reading.problem();
    }

    /** Of a site of which nothing is known. */
    static Summary unknown(String problem) {
        return new Summary("", "", shown(problem, Secrets.NONE), null, null);
    }

    private static Facts facts(Overview overview, Secrets secrets) {
        ClusterHealth health = overview.health();
        SiteState trouble = health.findings().stream().anyMatch(Finding::fails) ? SiteState.FAILING : SiteState.WARNING;
        String advice =
                health.findings().stream().findFirst().map(Finding::advice).orElse("");
        return new Facts(
                health.isWell() ? SiteState.WELL : trouble,
                shown(health.headline(), secrets),
                shown(advice, secrets),
                (int) overview.nodes().stream().filter(NodeState::isLive).count(),
                overview.nodes().size(),
                (int) overview.guests().stream()
                        .filter(guest -> GuestRow.answers(overview, guest))
                        .count(),
                overview.guests().size(),
                Verdict.loss(overview));
    }

    private static String shown(String text, Secrets secrets) {
        String masked = secrets.masked(text);
        return masked.length() <= LONGEST_TEXT ? masked : masked.substring(0, LONGEST_TEXT) + "…";
    }

    String line() {
        Stream<Object> known = facts == null
                ? Stream.empty()
                : Stream.of(
                        facts.state().name(),
                        facts.sentence(),
                        facts.advice(),
                        facts.liveNodes(),
                        facts.nodes(),
                        facts.answering(),
                        facts.guests(),
                        facts.oldestCopy());
        return Stream.concat(Stream.of(MARK, name, clusterId, problem, age), known)
                .map(field -> URLEncoder.encode(Objects.toString(field, ""), StandardCharsets.UTF_8))
                .collect(Collectors.joining("\t"));
    }

    /** Empty if {@link #line} did not write it. */
    static Optional<Summary> parse(String line) {
        try {
            List<String> fields = Stream.of(line.split("\t", -1))
                    .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                    .toList();
            if (!fields.getFirst().equals(MARK)) {
                return Optional.empty();
            }
            Facts facts = fields.size() == 5
                    ? null
                    : new Facts(
                            SiteState.valueOf(fields.get(5)),
                            fields.get(6),
                            fields.get(7),
                            Integer.parseInt(fields.get(8)),
                            Integer.parseInt(fields.get(9)),
                            Integer.parseInt(fields.get(10)),
                            Integer.parseInt(fields.get(11)),
                            duration(fields.get(12)));
            return Optional.of(
                    new Summary(fields.get(1), fields.get(2), fields.get(3), duration(fields.get(4)), facts));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException foreign) {
            return Optional.empty();
        }
    }

    private static Duration duration(String text) {
        return text.isEmpty() ? null : Duration.parse(text);
    }
}
