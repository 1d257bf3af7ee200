package dev.holdfast.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What runs at every landing, with its recorded seconds. The file's first lines explain its format.
 *
 * @param unavailable matches the reasons of skips for things that cannot be had here
 */
record GateFile(Path file, Duration budget, Optional<Pattern> unavailable, List<Entry> entries) {

    static final String PATH = "infra/ci/gate.txt";

    /**
     * A step of {@code .ci/run}, or tests of one class.
     *
     * @param slowdown how many times as long it takes on a slow host
     */
    record Entry(Line line, long seconds, double slowdown, TestSelector selector) {

        /** Steps have names in lower case. */
        boolean isStep() {
            return Character.isLowerCase(selector.className().charAt(0));
        }

        Duration onASlowHost() {
            return Duration.ofSeconds(Math.round(seconds * slowdown));
        }
    }

    static GateFile read(Repository repository) throws IOException {
        Path file = repository.file(PATH);
        Duration budget = Duration.ZERO;
        List<String> unavailable = new ArrayList<>();
        double slowdown = 1;
        List<Entry> entries = new ArrayList<>();
        for (Line line : Line.read(file)) {
            switch (line.words().getFirst()) {
                case "budget" ->
                    budget = Durations.parse(line.rest())
                            .orElseThrow(
                                    () -> line.wrong("the budget is '" + line.rest() + "'; " + Durations.EXAMPLES));
                case "slowdown" -> slowdown = slowdown(line);
                case "unavailable" -> unavailable.add(line.pattern(line.rest()).pattern());
                default -> entries.add(entry(line, slowdown));
            }
        }
        return new GateFile(
                file, budget, unavailable.stream().reduce((a, b) -> a + "|" + b).map(Pattern::compile), entries);
    }

    private static double slowdown(Line line) {
        if (!line.rest().matches("[1-9](\\.\\d+)?")) {
            throw line.wrong("the slowdown is '" + line.rest() + "'; write a number of at least 1, such as 1.5");
        }
        return Double.parseDouble(line.rest());
    }

    private static Entry entry(Line line, double slowdown) {
        if (!line.text().matches("[1-9]\\d{0,5}\\s+\\w\\S*")) {
            throw line.wrong("'" + line.text() + "' lacks its seconds. Write, for example: 40 GuardIT");
        }
        return new Entry(line, Long.parseLong(line.words().getFirst()), slowdown, TestSelector.parse(line.rest()));
    }

    List<Entry> tests() {
        return entries.stream().filter(entry -> !entry.isStep()).toList();
    }

    Duration onASlowHost() {
        return entries.stream().map(Entry::onASlowHost).reduce(Duration.ZERO, Duration::plus);
    }

    /** Writes these seconds, by step or class, into the file. Entries without a measurement keep theirs. */
    void record(Map<String, Long> measured) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        for (Entry entry : entries) {
            long seconds = measured.getOrDefault(entry.selector().className(), entry.seconds());
            lines.set(entry.line().number() - 1, "%4d %s".formatted(Math.max(1, seconds), entry.selector()));
        }
        Files.write(file, lines);
    }
}
