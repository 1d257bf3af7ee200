package dev.holdfast.lab.bench.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.Catalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One round: the same four states of a new guest, backed up by Holdfast and by restic alone, to the same server. */
final class SideBySide {

    private static final String BY_HAND = "by-hand";
    private static final int PERCENT = 2;

    private final GuestData data;
    private final Path place;
    private final Server server;
    private final BackupJvm node;
    private String parent;

    /** What happened to the guest since the backup before. */
    enum Change {
        FIRST("first backup"),
        NOTHING("nothing changed"),
        LARGE_PIECES("2 % in pieces of 1 MB"),
        SMALL_PIECES("2 % in pieces of 16 kB");

        private final String words;

        Change(String words) {
            this.words = words;
        }

        String words() {
            return words;
        }
    }

    /**
     * One backup.
     *
     * @param added bytes by which its repository grew
     */
    record Run(Cost cost, long added) {}

    /** Both ways for one change. */
    record Pair(Change change, Run holdfast, Run restic) {}

    SideBySide(GuestData data, Path place, Server server, BackupJvm node) {
        this.data = data;
        this.place = place;
        this.server = server;
        this.node = node;
    }

    /** Who goes first alternates with the change and with the round. */
    List<Pair> run(int round, Consumer<String> progress) throws IOException, BackupException, InterruptedException {
        BenchGuest guest = new BenchGuest(place.resolve("volumes"));
        Catalogue catalogue = new Catalogue(server.target(), place.resolve("work"));
        catalogue.create();
        catalogue.admit(BenchGuest.NAME);
        copyEmptyRepository();
        List<Pair> pairs = new ArrayList<>();
        for (Change change : Change.values()) {
            progress.accept(change.words());
            switch (change) {
                case FIRST -> data.write(guest.live());
                case NOTHING -> {}
                case LARGE_PIECES -> data.change(guest.live(), PERCENT, GuestData.MB, 1);
                case SMALL_PIECES -> data.change(guest.live(), PERCENT, 16_000, 2);
            }
            guest.snapshot().close();
            if ((round + change.ordinal()) % 2 == 0) {
                pairs.add(new Pair(change, holdfast(), byHand(guest.live())));
            } else {
                Run byHand = byHand(guest.live());
                pairs.add(new Pair(change, holdfast(), byHand));
            }
        }
        return pairs;
    }

    /** A repository of its own would get a key of another cost, measured at that moment, and would cut files at other places. */
    private void copyEmptyRepository() throws IOException {
        Path empty = server.served().resolve(BenchGuest.NAME);
        try (Stream<Path> all = Files.walk(empty)) {
            for (Path each : all.toList()) {
                Files.copy(each, server.served().resolve(BY_HAND).resolve(empty.relativize(each)));
            }
        }
    }

    private Run holdfast() throws IOException, InterruptedException {
        Path repository = server.served().resolve(BenchGuest.NAME);
        long before = Folders.bytes(repository);
        BackupJvm.Made made = node.backUp(place.resolve("volumes"), place.resolve("work"), server.address(), parent);
        parent = made.id();
        return new Run(made.cost(), Folders.bytes(repository) - before);
    }

    private Run byHand(Path files) throws IOException, InterruptedException {
        Path repository = server.served().resolve(BY_HAND);
        long before = Folders.bytes(repository);
        Cost cost = restic(files);
        return new Run(cost, Folders.bytes(repository) - before);
    }

    private Cost restic(Path directory) throws IOException, InterruptedException {
        ProcessBuilder restic =
                new ProcessBuilder("nice", "-n", "10", "restic", "backup", ".").directory(directory.toFile());
        restic.environment().keySet().removeIf(name -> name.startsWith("RESTIC_"));
        restic.environment().put("RESTIC_REPOSITORY", server.address() + BY_HAND);
        restic.environment().put("RESTIC_PASSWORD", Server.PASSWORD);
        restic.environment().put("RESTIC_CACHE_DIR", place.resolve("cache").toString());
        restic.environment().put("GOMAXPROCS", "1");
        return Cost.of(restic, place.resolve("restic.log"));
    }
}
