package dev.holdfast.lab.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of {@code bench pauses}. */
record PausesSummary(List<Measured> lines) {

    /** What each patience would have seen. One of 1 s ends with the suspicion, which takes three rounds of half a second. */
    private static final List<Integer> PATIENCES_MS = List.of(1_500, 3_000, 6_000);

    List<String> markdown() {
        List<String> out = new ArrayList<>(List.of(
                "| profile | paused | pauses | suspicions | cuts | lost leases | double runs | longest silence, s "
                        + "| silent for 1.5 s | 3 s | 6 s |",
                "|" + " --- |".repeat(11)));
        lines.stream()
                .collect(Collectors.groupingBy(
                        line -> line.text("profile") + " | " + line.text("paused"), TreeMap::new, Collectors.toList()))
                .forEach((kind, pauses) -> out.add("| " + kind + " | " + String.join(" | ", cells(pauses)) + " |"));
        return out;
    }

    private static List<String> cells(List<Measured> pauses) {
        List<Object> cells = new ArrayList<>(List.of(pauses.size()));
        Stream.of("suspicions", "cuts", "lapses", "doubleRuns")
                .forEach(field -> cells.add(
                        values(pauses, field).mapToLong(Double::longValue).sum()));
        cells.add(values(pauses, "silentMs").max(Double::compare).orElse(0.0) / 1_000);
        PATIENCES_MS.forEach(patience -> cells.add(
                values(pauses, "silentMs").filter(silent -> silent >= patience).count()));
        return cells.stream().map(String::valueOf).toList();
    }

    private static Stream<Double> values(List<Measured> pauses, String field) {
        return pauses.stream().flatMap(pause -> pause.number(field).stream());
    }
}
