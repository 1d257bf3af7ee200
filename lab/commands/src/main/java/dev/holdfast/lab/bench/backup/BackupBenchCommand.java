package dev.holdfast.lab.bench.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Backups, beside restic alone and over many days. */
@Command(
        name = "backup",
        description = {
            "Measure backups beside restic alone, or over a simulated year or month.",
            "It needs restic and rclone, but no cluster. By default it compares time, CPU and memory with 'restic backup' on the same "
                    + "files. With --year or --month it makes daily backups, thins them, and compares two restores with the guest. "
                    + "The exit code is 1 if a restore differs.",
        },
        footer = {
            "  ./holdfast bench backup --size 100 --rounds 3",
            "  ./holdfast bench backup --year",
        })
public final class BackupBenchCommand extends Verb {

    /** A snapshot reads each changed file whole. With a database of many files the days pass faster. */
    private static final int SEGMENT_MB = 4;

    @Option(names = "--year", description = "365 daily backups of a guest that changes in pieces of 1 MB")
    private boolean year;

    @Option(names = "--month", description = "30 daily backups of a guest that changes in pieces of 16 kB")
    private boolean month;

    @Option(
            names = "--size",
            paramLabel = "MB",
            defaultValue = "1000",
            description = "Size of the guest. Default: ${DEFAULT-VALUE}")
    private int size;

    @Option(
            names = "--files",
            paramLabel = "N",
            description = "Number of its small files. Default: 8 for each MB, and 100 with --year or --month")
    private Integer files;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "Rounds of the comparison. Default: ${DEFAULT-VALUE}")
    private int rounds;

    @Option(names = "--days", paramLabel = "N", description = "Another number of days for --year or --month")
    private Integer days;

    @Option(
            names = "--change",
            paramLabel = "PERCENT",
            defaultValue = "2",
            description = "How much of the guest changes each day. Default: ${DEFAULT-VALUE}")
    private int percent;

    @Option(
            names = "--thin-every",
            paramLabel = "DAYS",
            defaultValue = "30",
            description = "Thin after so many days, and on the last day. Default: ${DEFAULT-VALUE}")
    private int thinEvery;

    @Option(
            names = "--keep",
            paramLabel = "DURATION",
            split = ",",
            defaultValue = "336h,1344h,8760h",
            converter = DurationOption.class,
            description = "The guest's keep: daily, weekly, monthly. Default: ${DEFAULT-VALUE}")
    private List<Duration> keep;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Folder for guest and backups. Default: a temporary folder")
    private Path folder;

    @Override
    public Integer call() throws InterruptedException {
        check();
        GuestData data = year || month
                ? new GuestData(size, files == null ? 100 : files, SEGMENT_MB)
                : new GuestData(size, files == null ? 8 * size : files, 2 * size);
        try {
            Path parent = folder == null ? Path.of(System.getProperty("java.io.tmpdir")) : folder;
            Path place = Files.createTempDirectory(parent.toAbsolutePath(), "holdfast-bench");
            screen().progress("Working in " + place + ". After Ctrl-C, delete it.");
            try {
                return year || month ? history(data, place) : sideBySide(data, place);
            } finally {
                FileTree.discard(place);
            }
        } catch (IOException | BackupException failed) {
            throw Failure.failed(failed.getMessage(), failed);
        }
    }

    private int sideBySide(GuestData data, Path place) throws IOException, BackupException, InterruptedException {
        List<SideBySide.Pair> pairs = new ArrayList<>();
        try (BackupJvm node = new BackupJvm()) {
            for (int round = 1; round <= rounds; round++) {
                String where = "round " + round + " of " + rounds + ": ";
                Path own = place.resolve("round");
                try (Server server = Server.start(own)) {
                    pairs.addAll(new SideBySide(data, own, server, node)
                            .run(round, step -> screen().progress(where + step + " ...")));
                }
                FileTree.discard(own);
            }
        }
        new BackupTables(screen()).sideBySide(pairs);
        return ExitCode.OK;
    }

    private int history(GuestData data, Path place) throws IOException, BackupException, InterruptedException {
        History.Plan plan = new History.Plan(
                data,
                days != null ? days : year ? 365 : 30,
                percent,
                year ? GuestData.MB : 16_000,
                thinEvery,
                BackupKeep.builder()
                        .set(BackupKeep::daily, keep.get(0))
                        .set(BackupKeep::weekly, keep.get(1))
                        .set(BackupKeep::monthly, keep.get(2))
                        .build());
        try (Server server = Server.start(place)) {
            History.Result result = new History(plan, place, server, screen()::progress).run();
            new BackupTables(screen()).history(result);
            return result.oldest().identical() && result.newest().identical() ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private void check() {
        require(!(year && month), "--year and --month: give one of them");
        require(days == null || year || month, "--days: give --year or --month with it");
        require(folder == null || Files.isDirectory(folder), "--folder " + folder + ": no such folder");
        require(
                keep.size() == 3 && keep.stream().allMatch(each -> each.toDays() <= 3_660),
                "--keep: must be three durations of at most ten years, as 336h,1344h,8760h");
        between("--size", size, 3, 5_000);
        between("--files", files, 1, 100_000);
        between("--rounds", rounds, 1, 100);
        between("--days", days, 2, 700);
        between("--change", percent, 1, 40);
        between("--thin-every", thinEvery, 1, 700);
    }

    private static void between(String option, Integer value, int least, int most) {
        require(
                value == null || (value >= least && value <= most),
                option + " " + value + ": must be " + least + " to " + most);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw Failure.badInput(otherwise);
        }
    }
}
