package dev.holdfast.suite;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Says of each unit what has passed, and since when. */
final class StatusReport {

    private static final String ROW = "%-40s %-10s %-10s %-21s %9s  %s";

    private StatusReport() {}

    /** @return whether all have passed */
    static boolean print(
            List<Unit> units, ResultFile results, Repository repository, Optional<String> since, Consumer<String> out) {
        Map<Status, Integer> counts = new EnumMap<>(Status.class);
        out.accept(ROW.formatted("UNIT", "STATUS", "COMMIT", "WHEN", "TOOK", "NOTE"));
        for (Unit unit : units) {
            Optional<Result> newest = results.of(unit);
            Status status = Status.of(unit, newest, repository, since);
            counts.merge(status, 1, Integer::sum);
            out.accept(ROW.formatted(
                            unit.name(),
                            status.word(),
                            newest.map(Result::commit).orElse(""),
                            newest.map(result -> result.at().toString()).orElse(""),
                            newest.map(result -> Durations.text(result.took())).orElse(""),
                            newest.map(StatusReport::note).orElse(""))
                    .stripTrailing());
        }
        out.accept(units.size() + " units: "
                + counts.entrySet().stream()
                        .map(count -> count.getValue() + " " + count.getKey().word())
                        .collect(Collectors.joining(", ")));
        return counts.getOrDefault(Status.PASSED, 0) == units.size();
    }

    private static String note(Result result) {
        if (result.outcome() == Outcome.PASSED && result.unexplained().isPresent()) {
            return unexplained(result);
        }
        return result.isOfACommit() ? result.note() : ("with uncommitted changes. " + result.note()).strip();
    }

    static String unexplained(Result result) {
        return "It failed at " + result.unexplained().orElseThrow() + ". Name the cause: infra/ci/suite --cause "
                + result.unit() + " 'TEXT'";
    }
}
