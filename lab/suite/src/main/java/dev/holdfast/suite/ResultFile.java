package dev.holdfast.suite;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Each unit's newest result, one to a line. It is committed, so that any clone can go on. */
final class ResultFile {

    static final String PATH = "infra/ci/results.tsv";

    private static final String HEADER = "# unit\toutcome\tcommit\ttime\tseconds\tunexplained failure\tnote";
    private static final String NONE = "-";

    private final Path file;
    private final Path lock;
    private final List<String> unitNames;
    private final Map<String, Result> results = new TreeMap<>();

    ResultFile(Repository repository, List<Unit> units) throws IOException {
        file = repository.file(PATH);
        lock = repository.file("target/suite/results.lock");
        unitNames = units.stream().map(Unit::name).toList();
        read();
    }

    /** Results of units that are gone are dropped. */
    private void read() throws IOException {
        results.clear();
        for (Line line : Files.exists(file) ? Line.read(file) : List.<Line>of()) {
            Result result = parse(line);
            results.put(result.unit(), result);
        }
        results.keySet().retainAll(unitNames);
    }

    Optional<Result> of(Unit unit) {
        return Optional.ofNullable(results.get(unit.name()));
    }

    /** Reads the file again first: while a unit ran, a merge or another call of the suite may have changed it. */
    Result update(Unit unit, Function<Optional<Result>, Result> change) throws IOException {
        Files.createDirectories(lock.getParent());
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            read();
            Result result = change.apply(of(unit));
            results.put(unit.name(), result);
            write();
            return result;
        }
    }

    /** Replaces the file in one step, so that an interruption loses no earlier result. */
    private void write() throws IOException {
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
