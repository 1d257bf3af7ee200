package dev.holdfast.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.backup.remote.TargetServer;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.core.backup.OffsiteCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A target with real repositories of the guests db and web, and the runs of its copy. */
final class CopiedTarget {

    final TestTarget vault = TestTarget.create();
    final List<String> warnings = new CopyOnWriteArrayList<>();

    private final Path scratch;
    private int made;

    CopiedTarget(Path scratch) throws Exception {
        this.scratch = scratch;
        for (String guest : List.of("db", "web")) {
            vault.seed(guest);
            backUp(guest);
        }
    }

    /** Returns the snapshot's id. */
    String backUp(String guest) throws BackupException, InterruptedException {
        byte[] data = new byte[20_000];
        new Random(made++).nextBytes(data);
        return repository(guest)
                .backupStream("data", List.of(), data.length, out -> out.write(data), Progress.NONE)
                .id();
    }

    /** As thinning does. */
    void forget(String guest, String id) throws BackupException, InterruptedException {
        repository(guest).run(List.of("forget", "--prune", id), _ -> {});
    }

    Copying.Result copy(CopyPlace place, String... acceptLoss) throws IOException, InterruptedException {
        return copy(place, Instant.now(), acceptLoss);
    }

    Copying.Result copy(CopyPlace place, Instant now, String... acceptLoss) throws IOException, InterruptedException {
        return copy(place, now, Progress.NONE, acceptLoss);
    }

    Copying.Result copy(CopyPlace place, Instant now, Progress progress, String... acceptLoss)
            throws IOException, InterruptedException {
        Copying.Settings settings =
                new Copying.Settings(vault.folder(), TestTarget.PASSWORD, place, state(), Set.of(acceptLoss));
        return new Copying(settings, now, progress, warnings::add).run();
    }

    Path state() {
        return scratch.resolve("state");
    }

    /** What a node reads, through the server. */
    OffsiteCopy noted() throws BackupException, InterruptedException {
        return TargetServer.facts(vault.target()).copy();
    }

    Map<String, String> files() throws IOException {
        return files(vault.folder());
    }

    /** The files of a fetch that lacks none. */
    Map<String, String> fetched(CopyPlace place, Instant before) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "fetched");
        assertThat(new Fetching(place, folder, Progress.NONE, warnings::add)
                        .run(before)
                        .missing())
                .isEmpty();
        return files(folder);
    }

    /** The checksum and time of each file, without the target's note. */
    static Map<String, String> files(Path folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        folder.relativize(file).toString(),
                        Content.of(file).sha256() + " "
                                + Files.getLastModifiedTime(file).toMillis());
            }
        }
        files.remove("_copy/config");
        return files;
    }

    Path first(String start) throws IOException {
        return vault.folder()
                .resolve(files().keySet().stream()
                        .filter(path -> path.startsWith(start))
                        .findFirst()
                        .orElseThrow());
    }

    private Repository repository(String guest) {
        return new Repository(vault.fullRights(), guest, scratch.resolve("work"));
    }
}
