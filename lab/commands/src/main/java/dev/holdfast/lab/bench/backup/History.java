package dev.holdfast.lab.bench.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.thin.Known;
import dev.holdfast.backup.thin.Thinned;
import dev.holdfast.backup.thin.Thinning;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.volume.ReadableSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Daily backups and their thinning. All is real but the calendar and the verdicts of proofs. */
final class History {

    private static final Instant FIRST_DAY = Instant.parse("2025-01-01T02:00:00Z");
    private static final int PROVEN_EVERY_DAYS = 7;

    private final Plan plan;
    private final Path place;
    private final Server server;
    private final Consumer<String> progress;
    private final Archive archive;
    private final List<Backup> backups = new ArrayList<>();
    private final Map<String, Verdict> verdicts = new HashMap<>();

    /** Each day after the first, so many percent are changed in such pieces. The last day is always thinned. */
    record Plan(GuestData data, int days, int percent, int pieceBytes, int thinEveryDays, BackupKeep keep) {}

    /** One thinning. Sizes are the repository's, in bytes. */
    record Step(int day, long before, long after, int kept, int removed, double seconds) {}

    /** A kept backup was restored, and compared with what the guest held on that day. */
    record Restore(int day, double seconds, boolean identical) {}

    /** The backups are in the order of their days. */
    record Result(List<Backup> backups, List<Step> steps, Restore oldest, Restore newest) {}

    History(Plan plan, Path place, Server server, Consumer<String> progress) {
        this.plan = plan;
        this.place = place;
        this.server = server;
        this.progress = progress;
        this.archive = new Archive(server.target(), BenchGuest.NAME, place.resolve("work"));
    }

    Result run() throws IOException, BackupException, InterruptedException {
        new Catalogue(server.target(), place.resolve("work")).create();
        BenchGuest guest = new BenchGuest(place.resolve("volumes"));
        List<Step> steps = new ArrayList<>();
        for (int day = 1; day <= plan.days(); day++) {
            advance(guest.live(), day);
            backUp(guest, day);
            if (day % plan.thinEveryDays() == 0 || day == plan.days()) {
                steps.add(thin(day));
            }
        }
        List<Archive.Listed> kept = archive.list();
        int oldest = dayOf(kept.getFirst().id());
        Path then = Files.createDirectory(place.resolve("then"));
        for (int day = 1; day <= oldest; day++) {
            advance(then, day);
        }
        return new Result(
                backups,
                steps,
                restore(oldest, then),
                restore(dayOf(kept.getLast().id()), guest.live()));
    }

    private void advance(Path files, int day) throws IOException {
        if (day == 1) {
            plan.data().write(files);
        } else {
            plan.data().change(files, plan.percent(), plan.pieceBytes(), day);
        }
    }

    private void backUp(BenchGuest guest, int day) throws IOException, BackupException, InterruptedException {
        progress.accept("day " + day + " of " + plan.days() + " ...");
        try (ReadableSnapshot snapshot = guest.snapshot()) {
            String parent = backups.isEmpty() ? null : backups.getLast().id();
            Backup backup = archive.make(snapshot, BenchGuest.job(parent, timeOf(day)), Progress.NONE);
            Files.setLastModifiedTime(
                    repository().resolve("snapshots").resolve(backup.id()), FileTime.from(timeOf(day)));
            backups.add(backup);
            verdicts.put(backup.id(), day % PROVEN_EVERY_DAYS == 1 ? Verdict.PROVEN : Verdict.NOT_PROVEN);
        }
    }

    private Step thin(int day) throws IOException, InterruptedException {
        Thinning.Settings settings = new Thinning.Settings(
                server.served(), Server.PASSWORD, place.resolve("state"), false, Set.of(), Set.of(), Duration.ZERO, 0);
        Clock noon = Clock.fixed(timeOf(day).plus(Duration.ofHours(10)), ZoneOffset.UTC);
        long before = Folders.bytes(repository());
        long begun = System.nanoTime();
        Thinned thinned = new Thinning(settings, noon, progress)
                .run(Map.of(BenchGuest.NAME, new Known(plan.keep(), verdicts)))
                .getFirst();
        double seconds = (System.nanoTime() - begun) / 1e9;
        if (thinned.outcome() != Thinned.Outcome.THINNED) {
            throw new IOException("thinning on day " + day + ": " + thinned.reason());
        }
        return new Step(
                day,
                before,
                Folders.bytes(repository()),
                thinned.kept().size(),
                thinned.removed().size(),
                seconds);
    }

    private Restore restore(int day, Path expected) throws IOException, BackupException, InterruptedException {
        progress.accept("restoring the backup of day " + day + " ...");
        Path restored = Files.createDirectory(place.resolve("restored"));
        long begun = System.nanoTime();
        archive.restore(archive.open(backups.get(day - 1).id()), restored, Progress.NONE);
        Restore restore = new Restore(day, (System.nanoTime() - begun) / 1e9, GuestData.areEqual(expected, restored));
        FileTree.discard(restored);
        return restore;
    }

    private int dayOf(String id) {
        return 1 + backups.stream().map(Backup::id).toList().indexOf(id);
    }

    private Path repository() {
        return server.served().resolve(BenchGuest.NAME);
    }

    private static Instant timeOf(int day) {
        return FIRST_DAY.plus(Duration.ofDays(day - 1));
    }
}
