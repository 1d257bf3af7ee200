package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.local.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * A client on {@link LabMachines} that gives a guest numbered rows, and notes when each was acknowledged.
 *
 * @param insert a command that stores the row {@code $n}
 * @param list a command that prints all rows
 */
@NullMarked
record NumberedRows(LabMachines lab, String guest, String insert, String list) {

    /** How far the stated time of a replica may be from the moment that it holds: the pause, and a row on its way. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    private record Row(Instant at, String number) {}

    /** Returns once a row was acknowledged. */
    void begin() {
        lab.write("client", guest + ".load", """
                n=0; while sleep 0.3; do n=$((n + 1)); %s > /dev/null 2>> ~/%s.errors && echo "${EPOCHREALTIME%%???} $n"; done
                """.formatted(insert, guest));
        lab.run(
                "client",
                "touch %s.rows; systemd-run -p StandardOutput=append:$HOME/%1$s.rows bash $HOME/%1$s.load"
                        .formatted(guest));
        awaitRow();
    }

    void awaitRow() {
        int before = acknowledged().size();
        assertThat(Waiting.until(() -> acknowledged().size() > before, Duration.ofMinutes(3), Duration.ofSeconds(1)))
                .as(() -> "a new row in " + guest + ": " + lines("tail -n 5 " + guest + ".errors"))
                .isTrue();
    }

    /** Of the rows from before the loss, the guest has those up to the stated time, and no later one. */
    void assertHoldsDataOf(Instant stated, Instant loss) {
        List<Row> rows =
                acknowledged().stream().filter(row -> row.at().isBefore(loss)).toList();
        Set<String> kept = lines(list).stream().map(String::strip).collect(Collectors.toSet());
        assertThat(rows.stream().filter(row -> row.at().isBefore(stated.minus(TOLERANCE))))
                .as("rows of %s up to %s", guest, stated)
                .isNotEmpty()
                .allMatch(row -> kept.contains(row.number()));
        assertThat(rows.stream().filter(row -> row.at().isAfter(stated.plus(TOLERANCE))))
                .as("rows of %s after %s", guest, stated)
                .noneMatch(row -> kept.contains(row.number()));
        long lost = rows.stream().filter(row -> !kept.contains(row.number())).count();
        System.out.printf("FIGURE %s has lost %d of %d rows; its data is of %s%n", guest, lost, rows.size(), stated);
    }

    private List<Row> acknowledged() {
        return lines("cat " + guest + ".rows").stream()
                .filter(line -> line.matches("\\d+\\.\\d{3} \\d+"))
                .map(line -> line.split(" "))
                .map(words -> new Row(Instant.ofEpochMilli(Long.parseLong(words[0].replace(".", ""))), words[1]))
                .toList();
    }

    private List<String> lines(String command) {
        LabProcess read = lab.start("client", command);
        assertThat(read.exitCode()).as(read::output).isZero();
        return read.output().lines().toList();
    }
}
