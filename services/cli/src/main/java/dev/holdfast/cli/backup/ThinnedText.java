package dev.holdfast.cli.backup;

import dev.holdfast.backup.thin.Thinned;
import dev.holdfast.backup.thin.Thinned.Outcome;
import dev.holdfast.backup.thin.Thinned.Snapshot;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.output.Size;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** Shows what thinning did: a row for each guest, then the snapshots that a person may want to look at. */
record ThinnedText(Screen screen) {

    /** Of one guest's unknown snapshots, unless all are asked for. */
    private static final int MOST_SHOWN = 10;

    private static final Listing<Thinned> GUESTS = new Listing<Thinned>(ThinnedText::fields)
            .column("GUEST", Thinned::guest)
            .column("OUTCOME", it -> words(it.outcome()))
            .column("KEPT", it -> "" + it.kept().size())
            .column("REMOVED", it -> "" + it.removed().size())
            .column("UNKNOWN", it -> "" + it.unknown().size())
            .column("FREED", it -> Size.of(it.freed()));

    private static final Listing<Snapshot> SNAPSHOTS = new Listing<Snapshot>(ThinnedText::fields)
            .column("SNAPSHOT", it -> Backup.shortId(it.id()))
            .column(
                    "ARRIVED",
                    it -> it.arrived().truncatedTo(ChronoUnit.SECONDS).toString())
            .column("FATE", ThinnedText::fate);

    void print(List<Thinned> results) {
        screen.list(GUESTS, results);
        if (screen.format() != OutputFormat.TEXT) {
            results.stream()
                    .filter(it -> !it.reason().isEmpty())
                    .forEach(it -> screen.progress(it.guest() + ": " + it.reason()));
            return;
        }
        results.forEach(this::details);
    }

    private void details(Thinned result) {
        if (!result.reason().isEmpty()) {
            screen.line("");
            screen.line(result.guest() + ": " + result.reason());
        }
        List<Snapshot> unknown = result.unknown();
        if (result.outcome() == Outcome.CHECKED) {
            screen.line("");
            screen.line(result.guest() + ": only checked, nothing was removed.");
            screen.list(SNAPSHOTS, result.snapshots());
        } else if (result.outcome() == Outcome.THINNED && !unknown.isEmpty()) {
            screen.line("");
            screen.line(result.guest() + ": the log does not know these snapshots, so they stay. See all with --check, "
                    + "and remove them with --remove-unknown " + result.guest());
            screen.list(SNAPSHOTS, unknown.subList(Math.max(0, unknown.size() - MOST_SHOWN), unknown.size()));
        }
    }

    private static String fate(Snapshot snapshot) {
        return switch (snapshot.fate()) {
            case REMOVE -> "remove";
            case UNKNOWN -> (snapshot.removed() ? "remove" : "keep") + ": not on the log";
            case RECENT -> "keep: last 24 hours";
            case NEWEST_PROVEN, NEWEST, MONTHLY, WEEKLY, DAILY, REQUESTED -> "keep: " + words(snapshot.fate());
        };
    }

    private static String words(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static Fields fields(Thinned result) {
        return Fields.of("guest", result.guest())
                .and("outcome", result.outcome())
                .and("reason", result.reason().isEmpty() ? null : result.reason())
                .and("kept", result.kept().size())
                .and("removed", result.removed().size())
                .and("unknown", result.unknown().size())
                .and("freed", result.freed())
                .and(
                        "snapshots",
                        result.snapshots().stream().map(ThinnedText::fields).toList());
    }

    private static Fields fields(Snapshot snapshot) {
        return Fields.of("id", snapshot.id())
                .and("arrived", snapshot.arrived())
                .and("fate", snapshot.fate())
                .and("removed", snapshot.removed());
    }
}
