package dev.holdfast.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs the gate's long tests on what {@code mvn verify} has built. A module's classes share one JVM, and so their clusters. */
final class Gate {

    /** One line for each step and class that has passed: its seconds and its name. {@code .ci/run} writes those of the steps. */
    static final String MEASURED = "target/gate/seconds.txt";

    private static final int LINES_OF_A_FAILURE = 70;
    private static final int LONGEST_LINE = 300;
    private static final Duration SHORTEST_LIMIT = Duration.ofMinutes(10);

    private final Repository repository;
    private final GateFile gate;
    private final Consumer<String> out;

    Gate(Repository repository, GateFile gate, Consumer<String> out) {
        this.repository = repository;
        this.gate = gate;
        this.out = out;
    }

    /** @return whether all have passed, and none was skipped that could have run */
    boolean run(TestSources sources) throws IOException, InterruptedException {
        List<String> problems = leftOutByMaven(sources);
        for (Map.Entry<String, List<GateFile.Entry>> module : byModule(sources).entrySet()) {
            problems.addAll(run(module.getKey(), module.getValue()));
        }
        // Last, because CI keeps only the end of the output.
        problems.forEach(problem -> out.accept(problem.substring(0, Math.min(problem.length(), LONGEST_LINE))));
        long seconds =
                measured(repository).values().stream().mapToLong(each -> each).sum();
        out.accept("gate: " + (problems.isEmpty() ? "passed" : "FAILED") + ". What passed took "
                + Durations.text(Duration.ofSeconds(seconds)) + ", of a budget of " + Durations.text(gate.budget()));
        return problems.isEmpty();
    }

    private List<String> leftOutByMaven(TestSources sources) throws IOException {
        List<String> problems = new ArrayList<>();
        MavenReports.skips(repository.root()).stream()
                .filter(skip ->
                        gate.unavailable().filter(it -> it.matcher(skip).find()).isEmpty())
                .forEach(skip -> problems.add("mvn verify skipped " + skip));
        Set<String> reported = MavenReports.classes(repository.root());
        sources.all().stream()
                .filter(type -> type.tests().containsValue(Set.of()) && !reported.contains(type.name()))
                .forEach(type -> problems.add("mvn verify did not run " + type.name()));
        return problems;
    }

    private Map<String, List<GateFile.Entry>> byModule(TestSources sources) throws IOException {
        Map<String, List<GateFile.Entry>> modules = new LinkedHashMap<>();
        for (GateFile.Entry entry : gate.tests()) {
            String module =
                    sources.named(entry.selector().className()).orElseThrow().module();
            modules.computeIfAbsent(module, _ -> new ArrayList<>()).add(entry);
        }
        return modules;
    }

    /** @return what went wrong */
    private List<String> run(String module, List<GateFile.Entry> entries) throws IOException, InterruptedException {
        String tests =
                entries.stream().map(entry -> entry.selector().toString()).collect(Collectors.joining(" "));
        Duration expected = entries.stream().map(GateFile.Entry::onASlowHost).reduce(Duration.ZERO, Duration::plus);
        Unit unit = new Unit(
                module,
                SHORTEST_LIMIT.plus(expected.multipliedBy(2)),
                "infra/ci/junit long " + tests,
                List.of(),
                gate.unavailable());
        out.accept(module + " ...");
        Path log = repository.file("target/gate/" + module.replace('/', '-') + ".log");
        GateProgress progress = new GateProgress(log, out);
        CommandRun.Ending ending = CommandRun.run(unit, repository.root(), log, progress::report);
        List<String> times = CommandRun.after(CommandRun.SECONDS, ending.output());
        progress.reportClasses(times);
        Files.write(repository.file(MEASURED), times, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        if (ending.outcome() == Outcome.PASSED) {
            out.accept(ending.output().getLast());
            return List.of();
        }
        List<String> problems = new ArrayList<>(excerpt(ending.output()));
        problems.add(module + " " + ending.outcome() + ": " + ending.note());
        problems.add("  All of its output is in " + repository.root().relativize(log));
        return problems;
    }

    /** From the first failure on; without one, the end. */
    private static List<String> excerpt(List<String> output) {
        List<String> failure = output.stream()
                .dropWhile(line -> !line.startsWith(CommandRun.FAILED))
                .filter(line -> !line.matches("\\s*at (java|jdk|org)\\..*"))
                .limit(LINES_OF_A_FAILURE)
                .toList();
        return failure.isEmpty()
                ? output.subList(Math.max(0, output.size() - LINES_OF_A_FAILURE), output.size())
                : failure;
    }

    static Map<String, Long> measured(Repository repository) throws IOException {
        Path file = repository.file(MEASURED);
        if (!Files.exists(file)) {
            throw new BadInput("no seconds were measured yet; run .ci/run first");
        }
        Map<String, Long> seconds = new HashMap<>();
        Line.read(file)
                .forEach(line ->
                        seconds.put(line.rest(), Long.valueOf(line.words().getFirst())));
        return seconds;
    }
}
