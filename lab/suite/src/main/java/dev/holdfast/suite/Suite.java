package dev.holdfast.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Chooses units, runs them one after the other, and saves each result at once. */
final class Suite {

    private final Repository repository;
    private final ResultFile results;
    private final InstantSource clock;
    private final Consumer<String> out;

    Suite(Repository repository, ResultFile results, InstantSource clock, Consumer<String> out) {
        this.repository = repository;
        this.results = results;
        this.clock = clock;
        this.out = out;
    }

    /** Those that were tried longest ago come first, so one that keeps failing holds up no other. */
    List<Unit> due(List<Unit> units, Optional<String> since) {
        return units.stream()
                .filter(unit ->
                        Status.of(unit, results.of(unit), repository, since).isDue())
                .sorted(Comparator.comparing(
                        unit -> results.of(unit).map(Result::at).orElse(Instant.MIN)))
                .toList();
    }

    /** The time of its last pass, or else half its limit. */
    Duration expectedTime(Unit unit) {
        return results.of(unit)
                .filter(result -> result.outcome() == Outcome.PASSED)
                .map(Result::took)
                .orElse(unit.limit().dividedBy(2));
    }

    /**
     * @param deadline a unit that is not expected to end by then is left for the next run; one that has begun runs to its end
     * @return whether all that ran have passed
     */
    boolean run(List<Unit> units, Instant deadline) throws IOException, InterruptedException {
        int passed = 0;
        int others = 0;
        for (Unit unit : units) {
            if (!clock.instant().plus(expectedTime(unit)).isAfter(deadline)) {
                Result result = run(unit);
                boolean isPass = result.outcome() == Outcome.PASSED
                        && result.unexplained().isEmpty();
                passed += isPass ? 1 : 0;
                others += isPass ? 0 : 1;
            }
        }
        int left = units.size() - passed - others;
        out.accept("suite: " + passed + " units passed, " + others + " did not, and " + left
                + " are left for the next run. Commit " + ResultFile.PATH);
        return others == 0;
    }

    private Result run(Unit unit) throws IOException, InterruptedException {
        out.accept(unit.name() + " ...");
        String head = repository.head();
        String commit = repository.differs(head, unit.covers()) ? head + Result.UNCOMMITTED : head;
        Path log = repository.file("target/suite/" + unit.name() + ".log");
        CommandRun.Ending ending = CommandRun.run(unit, repository.root(), log, out);
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Result result = results.update(unit, earlier -> Result.after(earlier, unit.name(), commit, now, ending));
        out.accept(unit.name() + " " + result.outcome().name().toLowerCase(Locale.ROOT) + " after "
                + Durations.text(result.took()) + (result.note().isEmpty() ? "" : ": " + result.note()));
        if (result.outcome() == Outcome.FAILED) {
            Path kept = log.resolveSibling(unit.name() + ".failed.log");
            Files.move(log, kept, StandardCopyOption.REPLACE_EXISTING);
            out.accept("  Its output is in " + repository.root().relativize(kept));
        } else if (result.unexplained().isPresent()) {
            out.accept("  " + StatusReport.unexplained(result));
        }
        return result;
    }
}
