package dev.holdfast.lab.bench.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.lab.bench.backup.SideBySide.Change;
import dev.holdfast.lab.bench.backup.SideBySide.Pair;
import dev.holdfast.lab.bench.backup.SideBySide.Run;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Screen;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Prints the figures: medians, in seconds and in MB of 1,000,000 bytes. */
record BackupTables(Screen screen) {

    void sideBySide(List<Pair> all) {
        List<Fields> runs = new ArrayList<>();
        List<Fields> ratios = new ArrayList<>();
        for (Change change : Change.values()) {
            List<Pair> pairs =
                    all.stream().filter(pair -> pair.change() == change).toList();
            runs.add(runs(change, "restic", pairs, Pair::restic));
            runs.add(runs(change, "holdfast", pairs, Pair::holdfast));
            ratios.add(Fields.of("change", change.words())
                    .and("timeRatio", ratio(pairs, run -> run.cost().seconds()))
                    .and("cpuRatio", ratio(pairs, run -> run.cost().cpuSeconds()))
                    .and(
                            "memoryRatio",
                            ratio(
                                    pairs,
                                    run -> run.cost().resticBytes() + run.cost().javaBytes())));
        }
        table(runs);
        table(ratios);
    }

    void history(History.Result result) {
        table(result.steps().stream()
                .map(step -> Fields.of("day", step.day())
                        .and("beforeMb", megabytes(step.before()))
                        .and("afterMb", megabytes(step.after()))
                        .and("kept", step.kept())
                        .and("removed", step.removed())
                        .and("thinSeconds", rounded(step.seconds())))
                .toList());
        List<Backup> later = result.backups().subList(1, result.backups().size());
        table(List.of(Fields.of("backups", result.backups().size())
                .and("firstAddedMb", megabytes(result.backups().getFirst().added()))
                .and("dailyAddedMb", megabytes(median(later, Backup::added)))
                .and(
                        "dailySeconds",
                        rounded(median(later, backup -> backup.took().toMillis() / 1e3)))));
        table(List.of(restore("oldest", result.oldest()), restore("newest", result.newest())));
    }

    private static Fields runs(Change change, String by, List<Pair> pairs, Function<Pair, Run> side) {
        List<Run> runs = pairs.stream().map(side).toList();
        return Fields.of("change", change.words())
                .and("by", by)
                .and("seconds", rounded(median(runs, run -> run.cost().seconds())))
                .and("cpuSeconds", rounded(median(runs, run -> run.cost().cpuSeconds())))
                .and("resticMb", megabytes(median(runs, run -> run.cost().resticBytes())))
                .and("javaGrowthMb", megabytes(median(runs, run -> run.cost().javaBytes())))
                .and("addedMb", megabytes(median(runs, Run::added)));
    }

    private static Fields restore(String which, History.Restore restore) {
        return Fields.of("restored", which)
                .and("day", restore.day())
                .and("seconds", rounded(restore.seconds()))
                .and("identical", restore.identical());
    }

    /** Of each pair first: its two runs had the same load around them. */
    private static double ratio(List<Pair> pairs, ToDoubleFunction<Run> value) {
        return rounded(
                median(pairs, pair -> value.applyAsDouble(pair.holdfast()) / value.applyAsDouble(pair.restic())));
    }

    private void table(List<Fields> rows) {
        Listing<Fields> listing = new Listing<>(row -> row);
        rows.getFirst()
                .map()
                .keySet()
                .forEach(key ->
                        listing.column(key, row -> String.valueOf(row.map().get(key))));
        screen.list(listing, rows);
        if (!screen.isJson()) {
            screen.line("");
        }
    }

    private static <T> double median(List<T> items, ToDoubleFunction<T> value) {
        double[] sorted = items.stream().mapToDouble(value).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static double megabytes(double bytes) {
        return rounded(bytes / GuestData.MB);
    }

    private static double rounded(double value) {
        return Math.round(100 * value) / 100.0;
    }
}
