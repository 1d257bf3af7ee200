package dev.holdfast.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Each unit's newest result, one to a line. It is committed, so that any clone can go on. */
final class ResultFile {

    static final String PATH = "infra/ci/results.tsv";

    private static final String HEADER = "# unit\toutcome\tcommit\ttime\tseconds\tunexplained failure\tnote";
    private static final String NONE = "-";

    private final Path file;
    private final Map<String, Result> results = new TreeMap<>();

    /** Results of units that are gone are dropped. */
    ResultFile(Repository repository, List<Unit> units) throws IOException {
        file = repository.file(PATH);
        for (Line line : Files.exists(file) ? Line.read(file) : List.<Line>of()) {
            Result result = parse(line);
            results.put(result.unit(), result);
        }
        results.keySet().retainAll(units.stream().map(Unit::name).toList());
    }

    Optional<Result> of(Unit unit) {
        return Optional.ofNullable(results.get(unit.name()));
    }

    /** Replaces the file in one step, so that an interruption loses no earlier result. */
    void save(Result result) throws IOException {
        results.put(result.unit(), result);
        List<String> lines = new ArrayList<>(List.of(HEADER));
        results.values().forEach(each -> lines.add(format(each)));
        Path next = Files.write(file.resolveSibling(file.getFileName() + ".new"), lines);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String format(Result result) {
        return String.join(
                "\t",
                result.unit(),
                result.outcome().name().toLowerCase(Locale.ROOT),
                result.commit(),
                result.at().toString(),
                String.valueOf(result.took().toSeconds()),
                result.unexplained().orElse(NONE),
                result.note().isEmpty() ? NONE : result.note());
    }

    private static Result parse(Line line) {
        String[] fields = line.text().split("\\s+", 7);
        try {
            return new Result(
                    fields[0],
                    Outcome.valueOf(fields[1].toUpperCase(Locale.ROOT)),
                    fields[2],
                    Instant.parse(fields[3]),
                    Duration.ofSeconds(Long.parseLong(fields[4])),
                    Optional.of(fields[5]).filter(commit -> !commit.equals(NONE)),
                    fields[6].equals(NONE) ? "" : fields[6]);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeParseException unreadable) {
            throw line.wrong("'" + line.text() + "' is no result. After a merge, keep each unit's newer line");
        }
    }
}
