package dev.holdfast.operations.doctor;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.Received;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.TopicTail;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the machines' clocks show: nothing is decided by it, but certificates end and people read by it. */
final class DateChecks {

    private static final Duration APART = Duration.ofMinutes(1);
    /** Of each node at least the newest one is among so many. */
    private static final long BEATS_PER_NODE = 10;
    private static final String THIS_MACHINE = "this machine";

    private DateChecks() {}

    /** @param nodes how many there are */
    static List<Check> of(ClusterAccess access, int nodes, ClusterState state) {
        Map<String, Instant> shown = new TreeMap<>();
        try (TopicTail tail = access.tail(TopicCatalogue.NODE_HEARTBEATS).fromLast(BEATS_PER_NODE * nodes)) {
            tail.readToEnd(received -> {
                if (received instanceof Received.Message message && message.body() instanceof Heartbeat beat) {
                    message.event().ifPresent(event -> shown.put(beat.node(), event.time()));
                }
            });
        }
        Set<String> doubted = new HashSet<>();
        state.plans().hosts().forEach((node, host) -> {
            if (String.valueOf(host.facts().problem()).startsWith(HostFacts.ITS_CLOCK)) {
                doubted.add(node);
            }
        });
        return judged(shown, doubted, Instant.now());
    }

    /**
     * The date that most of them agree on is right; where two differ, this machine's decides.
     *
     * @param shown the date of each node's newest beat
     * @param doubted nodes that doubt their own clocks, which have no say
     */
    static List<Check> judged(Map<String, Instant> shown, Set<String> doubted, Instant here) {
        Map<String, Instant> all = new TreeMap<>(shown);
        all.keySet().removeAll(doubted);
        if (all.isEmpty() || shown.size() < 3) {
            all.put(THIS_MACHINE, here);
        }
        Instant most = all.values().stream().sorted().toList().get((all.size() - 1) / 2);
        List<Check> checks = new ArrayList<>();
        shown.forEach((node, date) -> {
            Duration apart = Duration.between(most, date);
            Verdict verdict = apart.abs().compareTo(APART) > 0 ? Verdict.FAIL : Verdict.OK;
            checks.add(Check.of(verdict, "date", node, verdict == Verdict.OK ? "same as the other nodes" : told(date, apart),
                    "within " + Span.of(APART), "set the clock on that host and turn on time sync: 'timedatectl set-ntp true'"));
        });
        return checks;
    }

    private static String told(Instant date, Duration apart) {
        Duration minutes = Duration.ofMinutes(Math.round(apart.abs().toSeconds() / 60.0));
        return "its clock shows " + date.truncatedTo(ChronoUnit.SECONDS) + ", " + Span.of(minutes)
                + (apart.isNegative() ? " behind" : " ahead of") + " the others";
    }
}
