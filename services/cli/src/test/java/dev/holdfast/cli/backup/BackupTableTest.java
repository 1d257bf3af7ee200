package dev.holdfast.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.operations.backup.BackupListing;
import dev.holdfast.view.backup.BackupLedger.Entry;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Screen;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackupTableTest {

    private static final Instant BEGIN = Instant.parse("2026-03-01T02:00:00Z");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Duration patience = Duration.ofMinutes(1);

    private static Archive.Listed listed(int day) {
        Instant at = BEGIN.plus(Duration.ofDays(day));
        return new Archive.Listed(String.valueOf(day).repeat(64), at, at);
    }

    /** The log knows the backups of days 1 and 2 of each guest. */
    private void show(OutputFormat format, boolean all, BackupListing.Targets targets, String... guests)
            throws InterruptedException {
        Screen screen = new Screen(new PrintWriter(out), new PrintWriter(err), format, Map.of());
        BackupTable printed = new BackupTable(screen, BEGIN.plus(Duration.ofDays(5)));
        BackupListing table = new BackupListing(targets, patience, all, printed::print, screen::progress);
        for (String guest : guests) {
            table.show(
                    guest,
                    guest,
                    Stream.of(listed(1), listed(2))
                            .map(one -> new Entry(
                                    guest,
                                    7,
                                    new Backup(
                                            one.id(),
                                            "vault",
                                            "b",
                                            null,
                                            one.dataAt(),
                                            one.at(),
                                            3,
                                            2_048,
                                            512,
                                            false,
                                            Duration.ZERO,
                                            "restic",
                                            ""),
                                    false,
                                    List.of(),
                                    guest,
                                    null))
                            .toList(),
                    null);
        }
        table.end();
    }

    @Test
    void whatWasThinnedOutIsLeftOutAndWhatTheLogDoesNotKnowIsMarked() throws InterruptedException {
        show(OutputFormat.TSV, false, (_, _) -> List.of(listed(2), listed(3)), "db");

        assertThat(out.toString().lines().skip(1))
                .containsExactly(
                        "db\tvault\t22222222\t2026-03-03 02:00 UTC\t3 days\t2.0 KiB\t512 B\tno\t-",
                        "db\tvault\t33333333\t2026-03-04 02:00 UTC\t2 days\t-\t-\t-\tNOT ON THE LOG");
        assertThat(err.toString())
                .contains("Left out: 1 backup ", "Not on the log: 1 snapshot.")
                .doesNotContain("WARNING");
    }

    @Test
    void aTargetThatLacksTheNewestBackupGetsAWarningAndAllShowsIt() throws InterruptedException {
        show(OutputFormat.JSON, true, (_, _) -> List.of(listed(1)), "db");

        assertThat(out.toString().lines().toList().getLast()).contains("2".repeat(64), "\"atTarget\":false");
        assertThat(err.toString()).contains("WARNING: vault does not have the newest backup of db (22222222)");
    }

    @Test
    void aSilentTargetIsGivenUpOnceAndTheListIsTheLogsAlone() throws InterruptedException {
        patience = Duration.ofMillis(20);

        show(
                OutputFormat.TSV,
                false,
                (_, _) -> {
                    new CountDownLatch(1).await();
                    return List.of();
                },
                "db",
                "wiki");

        assertThat(out.toString().lines()).hasSize(5);
        assertThat(err.toString()).containsOnlyOnce("the log's alone").contains("did not answer within 20 ms");
    }

    @Test
    void aLostRepositoryConcernsOnlyItsGuest() throws InterruptedException {
        show(
                OutputFormat.TEXT,
                false,
                (_, guest) -> {
                    if (guest.equals("db")) {
                        throw new BackupException(Kind.NO_REPOSITORY, "no repository");
                    }
                    return List.of(listed(2));
                },
                "db",
                "wiki");

        assertThat(err.toString())
                .contains("WARNING: the list of db is the log's alone: no repository", "Left out: 1 backup ");
    }
}
