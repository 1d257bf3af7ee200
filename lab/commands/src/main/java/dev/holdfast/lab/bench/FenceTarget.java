package dev.holdfast.lab.bench;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** By when a node is to be fenced, for the scenarios that have such a target. */
final class FenceTarget {

    private static final double ORDINARY_MS = 4_700;
    private static final double WORST_MS = 7_000;
    private static final double QUICK_WITHOUT_DEVICE_MS = 9_000;
    private static final double RAPID_STARTED_MS = 4_500;
    private static final double RAPID_WORST_STARTED_MS = 6_000;
    /** From the fence until the guest's process runs. Its own start comes on top. */
    private static final double UNTIL_STARTED_MS = 1_000;

    private FenceTarget() {}

    /** How the runs stand to it, in a sentence; empty for a scenario without one. */
    static Optional<String> verdict(Scenario scenario, List<Measured> all) {
        if (scenario.profile().equals("rapid") && !scenario.cutsPower()) {
            Series started = series(all, run -> run.number("startedMs"));
            double target = scenario.pull().equals("worst") ? RAPID_WORST_STARTED_MS : RAPID_STARTED_MS;
            return started.median().stream()
                    .mapToObj(median -> "started " + Target.compare("median", median, target))
                    .findFirst();
        }
        boolean isOrdinary = scenario.cutsPower() && !scenario.pull().equals("worst");
        List<Measured> runs = all.stream()
                .filter(run -> !(isOrdinary && "true".equals(run.text(Measured.LEADING))))
                .toList();
        Series fenced = series(runs, run -> run.number("fencedMs"));
        Series started = series(
                runs,
                run -> run.number("startedMs")
                        .flatMap(at -> run.number("fencedMs").map(from -> at - from)));
        return of(scenario)
                .filter(_ -> !fenced.values().isEmpty() && !started.values().isEmpty())
                .map(target ->
                        (runs.size() == all.size() ? "" : "in the " + runs.size() + " runs without a leading role, ")
                                + "fenced "
                                + Target.compare("median", fenced.median().getAsDouble(), target) + ", "
                                + Target.compare("max", fenced.max().getAsDouble(), target)
                                + "; started after the fence "
                                + Target.compare("max", started.max().getAsDouble(), UNTIL_STARTED_MS));
    }

    private static Optional<Double> of(Scenario scenario) {
        boolean isQuick = scenario.profile().equals("quick");
        if (!scenario.cutsPower()) {
            return isQuick ? Optional.of(QUICK_WITHOUT_DEVICE_MS) : Optional.empty();
        }
        return isQuick || scenario.profile().equals("fast")
                ? Optional.of(scenario.pull().equals("worst") ? WORST_MS : ORDINARY_MS)
                : Optional.empty();
    }

    private static Series series(List<Measured> runs, Function<Measured, Optional<Double>> value) {
        return new Series(
                runs.stream().flatMap(run -> value.apply(run).stream()).toList());
    }
}
