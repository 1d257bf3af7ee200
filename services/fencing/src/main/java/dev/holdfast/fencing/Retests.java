package dev.holdfast.fencing;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.Retest;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Asks once a quarter for a test of each level of this node that a test has proven before. The log remembers which
 * tests have begun, so a restart repeats none.
 */
final class Retests {

    /** A refused test is asked for again in the next such span, for a day. */
    static final Duration AGAIN = Duration.ofMinutes(10);

    private final FenceHost host;
    private String askedLast;

    Retests(FenceHost host) {
        this.host = host;
    }

    void look(ZonedDateTime now) {
        Optional<LocalDateTime> open = host.settings()
                .map(ClusterSettings::fencing)
                .map(FencingSettings::retest)
                .flatMap(text -> Retest.parse(text).open(now.toLocalDateTime()));
        if (open.isEmpty() || !host.holdsLease()) {
            return;
        }
        Map<String, NodeState> nodes = host.nodes();
        NodeState own = nodes.get(host.node());
        if (own == null
                || own.liveness() != Liveness.LIVE
                || nodes.values().stream().anyMatch(Retests::isBusy)) {
            return;
        }
        String quarter = Retest.quarter(open.get());
        long span = Duration.between(open.get(), now.toLocalDateTime()).dividedBy(AGAIN);
        host.levelsOf(host.node()).stream()
                .filter(level -> isDue(own.fencingOrNone().level(level), quarter, now.getZone()))
                .findFirst()
                .ifPresent(level -> ask(level, quarter, span, now));
    }

    private static boolean isBusy(NodeState node) {
        return node.fencingOrNone().test() != null || node.fencingOrNone().cut() != null;
    }

    private static boolean isDue(LevelState level, String quarter, ZoneId zone) {
        return level.isTested()
                && level.testedAt() != null
                && (level.triedAt() == null
                        || Retest.quarter(LocalDateTime.ofInstant(level.triedAt(), zone))
                                        .compareTo(quarter)
                                < 0);
    }

    private void ask(FenceLevel level, String quarter, long span, ZonedDateTime now) {
        String name = String.join("/", "retest", quarter, host.node(), level.name(), String.valueOf(span));
        String id =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
        if (!id.equals(askedLast)) {
            askedLast = id;
            host.ask(new OperatorCommand(
                    id,
                    "node " + host.node(),
                    "quarterly test of power fencing, " + quarter,
                    now.toInstant().truncatedTo(ChronoUnit.MILLIS),
                    new OperatorCommand.TestFencing(host.node(), level.name())));
        }
    }
}
