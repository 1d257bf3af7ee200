package dev.holdfast.core.health;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import java.time.Duration;

/** How long the log may stand still before that means something. A lease says so, unless it leaves Kafka's failover to promises. */
public final class LogAge {

    private LogAge() {}

    /** From this age on, what was read of the log is old. */
    public static Duration limit(Timing timing) {
        return TimingRule.needsPromises(timing) ? Timing.FAST.lease() : timing.lease();
    }

    /**
     * Whether a node's lease by the log may be over for no worse reason than a failover of Kafka.
     *
     * @param settings null if they are not known
     * @param unacknowledged the time since its newest acknowledged heartbeat
     */
    public static boolean isHiccup(ClusterSettings settings, Duration unacknowledged) {
        return settings != null
                && TimingRule.needsPromises(settings.timing())
                && unacknowledged.compareTo(limit(settings.timing())) < 0;
    }
}
