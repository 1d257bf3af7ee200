package dev.holdfast.core.health;

import dev.holdfast.core.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What is known of a cluster when somebody asks whether all is well.
 *
 * @param state as it was decided last
 * @param age since the newest heartbeat that is known of; null if that cannot be told
 * @param undecided for how long heartbeats have stood on the log that nothing was decided upon; zero if that keeps up,
 *     or was not looked at
 * @param copies per running guest and other node, how far the copy there is behind; what is not known is not in it
 * @param failures per guest that does not answer, why it failed last
 * @param away per guest that does not answer, for how long that has been so; what is not known is not in it
 * @param coldStartLeft for how much longer a cold start waits; null if there is none, or that is not known
 * @param reported what others have found, as a node whose disk hangs
 */
public record HealthFacts(
        ClusterState state, Duration age, Duration undecided, Map<String, Map<String, Duration>> copies,
        Map<String, Failure> failures, Map<String, Duration> away, Duration coldStartLeft, List<Finding> reported) {

    /**
     * Why a guest failed.
     *
     * @param ran whether its program was started, so that the node has a file of what it printed
     */
    public record Failure(String node, String why, boolean ran) {}

    public HealthFacts {
        copies = Map.copyOf(copies);
        failures = Map.copyOf(failures);
        away = Map.copyOf(away);
        reported = List.copyOf(reported);
    }
}
