package dev.holdfast.lab.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What soaks showed, as it stands in docs/benchmarks.md. */
final class SoakSummary {

    /** The field by which the lines of a soak are known: when it began. */
    static final String SOAK = "soak";

    private final List<Measured> lines;

    SoakSummary(List<Measured> lines) {
        this.lines = lines.stream().filter(line -> line.text(SOAK) != null).toList();
    }

    /** Markdown, line by line. */
    List<String> markdown() {
        List<String> out = new ArrayList<>();
        by(lines, line -> line.text(SOAK)).forEach((begun, soak) -> {
            out.add("Begun " + begun + ", profile " + soak.getFirst().text("profile") + ", " + soak.getLast().text("minute")
                    + " minutes. Memory of the largest node: " + change(soak, "memoryMb") + "; its part of the log: "
                    + change(soak, "logMb") + ".");
            out.add("");
            out.add("| trouble | times | clients waited, median / max | lapses | false fencings | double runs | faults |");
            out.add("| --- | --- | --- | --- | --- | --- | --- |");
            by(soak, line -> line.text("trouble")).forEach((trouble, steps) -> out.add("| " + String.join(" | ",
                    trouble, String.valueOf(steps.size()),
                    new Series(steps.stream().flatMap(step -> step.number("silentMs").stream()).toList()).inSeconds(),
                    sum(steps, "lapses"), sum(steps, "falseFencings"), sum(steps, "doubleRuns"),
                    String.valueOf(steps.stream().filter(step -> step.text("fault") != null).count())) + " |"));
            out.add("");
        });
        if (out.isEmpty()) {
            out.add("No measurements yet.");
        }
        return out;
    }

    private static Map<String, List<Measured>> by(List<Measured> lines, Function<Measured, String> what) {
        return lines.stream().collect(Collectors.groupingBy(what, LinkedHashMap::new, Collectors.toList()));
    }

    private static String change(List<Measured> soak, String field) {
        return soak.getFirst().text(field) + " MB at first, " + soak.getLast().text(field) + " MB at the end";
    }

    private static String sum(List<Measured> lines, String field) {
        return String.format(Locale.ROOT, "%.0f",
                lines.stream().flatMap(line -> line.number(field).stream()).mapToDouble(Double::doubleValue).sum());
    }
}
