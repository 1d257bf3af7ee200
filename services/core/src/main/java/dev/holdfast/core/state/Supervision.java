package dev.holdfast.core.state;

import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What decides whether and where a guest is restarted, beside its {@link Attempts}. Times are those of the {@link AlertClock}.
 *
 * @param alive how it shows that it lives; null if its probe says it all
 * @param maintenance null unless a person works on it
 * @param lacks for each node that cannot start it, the end of a sentence that begins with the node
 * @param passedOver nodes that could not start it since it last ran, the newest last
 * @param ends when an outage began because it failed: the newest {@link #MANY_ENDS}, the newest last
 * @param retries how often its error was tried again since it last ran well
 * @param retryAt when its error is tried again; null if that is not scheduled
 * @param disconnected which network card of the running machine is off its bridge, and why; null if none is
 */
public record Supervision(
        Alive alive,
        Maintenance maintenance,
        Map<String, String> lacks,
        List<String> passedOver,
        List<Duration> ends,
        int retries,
        Duration retryAt,
        String disconnected) {

    public static final Supervision NONE = new Supervision(null, null, Map.of(), List.of(), List.of(), 0, null, null);

    /** A guest that ends so often within {@link #ENDS_WITHIN} keeps restarting. Alerts are decided by both. */
    public static final int MANY_ENDS = 3;

    public static final Duration ENDS_WITHIN = Duration.ofHours(1);

    /** How a guest that does not answer its probe shows that it lives. */
    public record Alive(LifeSign sign, String detail) {}

    /**
     * A person works on the guest.
     *
     * @param silent whether its probe would have had it restarted, and it has given no sign of life since
     */
    public record Maintenance(String who, String why, Duration until, boolean silent) {}

    public Supervision {
        lacks = Sorted.map(lacks);
        passedOver = List.copyOf(passedOver);
        ends = List.copyOf(ends);
    }

    /** Whether the guest has failed again and again of late. */
    public boolean keepsRestarting(Duration now) {
        return ends.size() >= MANY_ENDS && now.minus(ends.getFirst()).compareTo(ENDS_WITHIN) < 0;
    }

    /** After news of its probe, or the end of its run. */
    public Supervision probed(Alive sign, boolean silent) {
        Maintenance next = maintenance == null
                ? null
                : new Maintenance(maintenance.who(), maintenance.why(), maintenance.until(), silent);
        return new Supervision(sign, next, lacks, passedOver, ends, retries, retryAt, disconnected);
    }

    public Supervision withDisconnected(String next) {
        return new Supervision(alive, maintenance, lacks, passedOver, ends, retries, retryAt, next);
    }

    public Supervision withMaintenance(Maintenance next) {
        return new Supervision(alive, next, lacks, passedOver, ends, retries, retryAt, disconnected);
    }

    /** A node that lacks nothing any more, for which {@code what} is null, is not passed over either. */
    public Supervision withLack(String node, String what) {
        return what == null
                ? new Supervision(
                        alive,
                        maintenance,
                        Sorted.without(lacks, node),
                        others(node),
                        ends,
                        retries,
                        retryAt,
                        disconnected)
                : new Supervision(
                        alive,
                        maintenance,
                        Sorted.with(lacks, node, what),
                        passedOver,
                        ends,
                        retries,
                        retryAt,
                        disconnected);
    }

    public Supervision passingOver(String node) {
        List<String> next =
                Stream.concat(others(node).stream(), Stream.of(node)).toList();
        return new Supervision(alive, maintenance, lacks, next, ends, retries, retryAt, disconnected);
    }

    private List<String> others(String node) {
        return passedOver.stream().filter(other -> !other.equals(node)).toList();
    }

    public Supervision started() {
        return new Supervision(alive, maintenance, lacks, List.of(), ends, retries, retryAt, disconnected);
    }

    public Supervision endedAt(Duration now) {
        List<Duration> next = Stream.concat(ends.stream(), Stream.of(now))
                .skip(Math.max(0, ends.size() + 1 - MANY_ENDS))
                .toList();
        return new Supervision(alive, maintenance, lacks, passedOver, next, retries, retryAt, disconnected);
    }

    public Supervision withRetry(int count, Duration at) {
        return new Supervision(alive, maintenance, lacks, passedOver, ends, count, at, disconnected);
    }

    /** A person has seen to the guest: what went wrong before counts no more. */
    public Supervision afresh() {
        return new Supervision(alive, maintenance, lacks, List.of(), List.of(), 0, null, disconnected);
    }
}
