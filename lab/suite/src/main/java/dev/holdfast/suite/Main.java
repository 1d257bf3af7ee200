package dev.holdfast.suite;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** {@code infra/ci/suite}. Exit codes: 0 all is well, 1 something has not passed, 2 an option or a file is wrong. */
public final class Main {

    /** It also writes the class paths that {@code infra/ci/junit} needs. */
    private static final Unit BUILD = new Unit(
            "build", Duration.ofMinutes(30), "mvn -B verify -DskipTests -DskipITs", List.of(), Optional.empty());

    private final Repository repository;
    private final Options options;
    private final InstantSource clock;
    private final Consumer<String> out;
    private final TestSources sources;
    private final UnitFile units;

    private Main(Repository repository, Options options, InstantSource clock, Consumer<String> out) throws IOException {
        this.repository = repository;
        this.options = options;
        this.clock = clock;
        this.out = out;
        this.sources = new TestSources(repository);
        this.units = UnitFile.read(repository, sources);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.exit(run(Path.of("").toAbsolutePath(), List.of(arguments), InstantSource.system(), System.out::println));
    }

    static int run(Path root, List<String> arguments, InstantSource clock, Consumer<String> out)
            throws IOException, InterruptedException {
        try {
            return new Main(new Repository(root), new Options(arguments), clock, out).act() ? 0 : 1;
        } catch (BadInput wrong) {
            out.accept("suite: " + wrong.getMessage());
            return 2;
        } catch (ProcessTree.Interrupted interrupted) {
            return 1;
        }
    }

    private boolean act() throws IOException, InterruptedException {
        return switch (options.action) {
            case HELP -> say(Options.USAGE);
            case RUN -> runUnits();
            case STATUS -> StatusReport.print(chosen(), results(), repository, since(), out);
            case CAUSE -> nameCause();
            case PLAN -> checkPlan();
            case GATE -> checkPlan() && new Gate(repository, GateFile.read(repository), out).run(sources);
            case RECORD -> {
                GateFile.read(repository).record(Gate.measured(repository));
                yield checkPlan();
            }
        };
    }

    private boolean runUnits() throws IOException, InterruptedException {
        Instant deadline = options.time.map(clock.instant()::plus).orElse(Instant.MAX);
        Suite suite = new Suite(repository, results(), clock, out);
        List<Unit> wanted =
                options.words.isEmpty() ? suite.due(chosen(), options.changed ? Optional.empty() : since()) : chosen();
        Duration expected = wanted.stream().map(suite::expectedTime).reduce(Duration.ZERO, Duration::plus);
        out.accept("suite: " + wanted.size() + " units are to run, which may take " + Durations.text(expected));
        if (options.dryRun || wanted.isEmpty()) {
            wanted.forEach(unit -> out.accept(unit.name()));
            return true;
        }
        return (!options.build || build()) && suite.run(wanted, deadline);
    }

    private List<Unit> chosen() {
        if (!options.words.isEmpty()) {
            return options.words.stream().map(units::named).toList();
        }
        if (!options.changed) {
            return units.units();
        }
        String base = since().orElseGet(repository::baseOfWork);
        return units.units().stream()
                .filter(unit -> repository.differs(base, unit.covers()))
                .toList();
    }

    private Optional<String> since() {
        return options.since.map(name -> repository
                .commit(name)
                .orElseThrow(() -> new BadInput("--since is '" + name + "', and this clone has no such commit")));
    }

    private boolean build() throws IOException, InterruptedException {
        out.accept("building ...");
        String log = "target/suite/build.log";
        boolean built = CommandRun.run(BUILD, repository.root(), repository.file(log), out)
                        .outcome()
                == Outcome.PASSED;
        if (!built) {
            out.accept("suite: the build failed, so nothing ran. Its output is in " + log);
        }
        return built;
    }

    private boolean nameCause() throws IOException {
        if (options.words.size() != 2 || options.words.getLast().isBlank()) {
            throw new BadInput("name a unit and the cause, as in: --cause GuardIT 'a race, mended by commit 1a2b3c4d'");
        }
        Unit unit = units.named(options.words.getFirst());
        ResultFile results = results();
        results.update(
                unit,
                earlier -> earlier.filter(result -> result.unexplained().isPresent())
                        .orElseThrow(() -> new BadInput(unit.name() + " has no failure without a cause"))
                        .explained(options.words.getLast()));
        return say("suite: noted. Commit " + ResultFile.PATH);
    }

    private boolean checkPlan() throws IOException {
        GateFile gate = GateFile.read(repository);
        List<String> problems = PlanCheck.problems(repository, sources, gate, units);
        problems.forEach(problem -> out.accept("plan: " + problem));
        return problems.isEmpty()
                && say("plan: the gate takes " + Durations.text(gate.onASlowHost()) + " on a slow host, of "
                        + Durations.text(gate.budget()) + ". The suite has "
                        + units.units().size() + " units");
    }

    private ResultFile results() throws IOException {
        return new ResultFile(repository, units.units());
    }

    private boolean say(String text) {
        out.accept(text);
        return true;
    }
}
