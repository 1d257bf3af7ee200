package dev.holdfast.simulator.world;

import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Until when other nodes ran without the log, as a guard keeps it on its disk. It is written once a second at most. */
public final class HeardFile {
    private static final Duration EVERY = Duration.ofSeconds(1);

    private Map<String, HeardGuard> saved = Map.of();
    /** The guard that has written within the last second; null for none. */
    private GuardProcess resting;

    private boolean isBehind;

    Map<String, Ask> read() {
        Map<String, Ask> asks = new TreeMap<>();
        Duration none = Duration.ZERO;
        saved.forEach((node, heard) -> {
            if (heard.clock() != null) {
                Duration clock = heard.clock().plus(EVERY);
                asks.put(node, new Ask(heard.incarnation(), none, none, none, clock, ServicesState.RUNNING, true));
            }
        });
        return asks;
    }

    void save(GuardProcess guard, Supplier<Map<String, HeardGuard>> heard) {
        isBehind = resting == guard;
        if (!isBehind) {
            saved = heard.get();
            resting = guard;
            guard.in(EVERY.toNanos(), () -> {
                resting = null;
                if (isBehind) {
                    save(guard, heard);
                }
            });
        }
    }
}
