package dev.holdfast.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Map;

/**
 * One metric whose series come and go with guests, targets and nodes: a series that was not set last is served no more,
 * where a plain gauge would repeat its last value for ever. Used by one thread at a time.
 */
final class Family {

    /** What a value is. */
    enum Kind { GAUGE, COUNTER }

    /** Micrometer holds it weakly; the map below keeps it. */
    private static final class Series {
        private volatile double value;
        private Meter meter;
    }

    private final MeterRegistry registry;
    private final Kind kind;
    private final String name;
    private final String help;
    private final Map<Tags, Series> series = new HashMap<>();

    Family(MeterRegistry registry, Kind kind, String name, String help) {
        this.registry = registry;
        this.kind = kind;
        this.name = name;
        this.help = help;
    }

    /** These are its series from now on, with these values. All have the same labels. */
    void set(Map<Tags, ? extends Number> now) {
        series.entrySet().removeIf(each -> {
            boolean gone = !now.containsKey(each.getKey());
            if (gone) {
                registry.remove(each.getValue().meter);
            }
            return gone;
        });
        now.forEach((tags, value) -> series.computeIfAbsent(tags, this::register).value = value.doubleValue());
    }

    private Series register(Tags tags) {
        Series made = new Series();
        made.meter = switch (kind) {
            case GAUGE -> Gauge.builder(name, made, of -> of.value).description(help).tags(tags).register(registry);
            case COUNTER ->
                FunctionCounter.builder(name, made, of -> of.value).description(help).tags(tags).register(registry);
        };
        return made;
    }
}
