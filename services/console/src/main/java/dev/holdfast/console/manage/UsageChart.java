package dev.holdfast.console.manage;

import dev.holdfast.core.message.UsageSample;
import dev.holdfast.view.output.Size;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * One graph of a machine's usage.
 *
 * @param path of SVG, in a box of 600 by 100; it has a gap wherever the machine did not run on this node
 */
public record UsageChart(String title, String last, String peak, Instant from, Instant to, String path) {

    private static final double WIDTH = 600;
    private static final double HEIGHT = 100;

    /** None until there are two samples of one run. */
    static List<UsageChart> of(List<UsageSample> samples) {
        if (IntStream.range(1, samples.size()).noneMatch(i -> follows(samples.get(i - 1), samples.get(i)))) {
            return List.of();
        }
        return List.of(
                of("Processor", samples, perSecond(UsageSample::cpuMillis), millis -> millis / 10 + " % of a core"),
                of("Memory", samples, (_, now) -> now.memoryBytes(), Size::of),
                of("Disks", samples, perSecond(UsageSample::diskBytes), bytes -> Size.of(bytes) + "/s"),
                of(
                        "Network on bridges",
                        samples,
                        perSecond(UsageSample::networkBytes),
                        bytes -> Size.of(bytes) + "/s"));
    }

    private static boolean follows(UsageSample before, UsageSample now) {
        return before.epoch() == now.epoch() && before.at().isBefore(now.at());
    }

    private static BiFunction<UsageSample, UsageSample, Long> perSecond(ToLongFunction<UsageSample> total) {
        return (before, now) -> Math.max(0, total.applyAsLong(now) - total.applyAsLong(before))
                * 1000
                / Duration.between(before.at(), now.at()).toMillis();
    }

    private static UsageChart of(
            String title,
            List<UsageSample> samples,
            BiFunction<UsageSample, UsageSample, Long> value,
            LongFunction<String> words) {
        TreeMap<Integer, Long> values = new TreeMap<>();
        IntStream.range(1, samples.size())
                .filter(i -> follows(samples.get(i - 1), samples.get(i)))
                .forEach(i -> values.put(i, value.apply(samples.get(i - 1), samples.get(i))));
        long peak = Collections.max(values.values());
        Instant from = samples.getFirst().at();
        double scale = WIDTH
                / Math.max(1, Duration.between(from, samples.getLast().at()).toMillis());
        IntFunction<Double> x =
                i -> scale * Duration.between(from, samples.get(i).at()).toMillis();
        StringBuilder path = new StringBuilder();
        values.forEach((i, each) -> path.append(String.format(
                Locale.ROOT,
                "%s%.1f %.1fH%.1f",
                values.containsKey(i - 1) ? "L" : "M",
                x.apply(i - 1),
                HEIGHT - HEIGHT * each / Math.max(1, peak),
                x.apply(i))));
        return new UsageChart(
                title,
                words.apply(values.lastEntry().getValue()),
                words.apply(peak),
                from,
                samples.getLast().at(),
                path.toString());
    }
}
