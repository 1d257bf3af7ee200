package dev.holdfast.cli.backup;

import dev.holdfast.core.text.PlainText;
import dev.holdfast.operations.backup.BackupRow;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Screen;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Prints the backups of one guest after another. */
final class BackupTable {

    private final Screen screen;
    private final Listing<BackupRow> listing;
    private boolean isEmpty = true;

    BackupTable(Screen screen, Instant now) {
        this.screen = screen;
        this.listing = BackupRow.listing(now);
    }

    /** Oldest first. People get a table for each guest, programs one header. */
    void print(List<BackupRow> rows) {
        if (rows.isEmpty()) {
            return;
        }
        if (!isEmpty && screen.format() == OutputFormat.TEXT) {
            screen.line("");
        }
        listing
                .lines(
                        screen.format(),
                        rows.stream()
                                .sorted(Comparator.comparing(BackupRow::at))
                                .toList())
                .stream()
                .skip(!isEmpty && screen.format() == OutputFormat.TSV ? 1 : 0)
                .forEach(line -> screen.out().println(PlainText.line(line)));
        screen.out().flush();
        isEmpty = false;
    }
}
