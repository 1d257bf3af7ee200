package dev.holdfast.lab.guest;

import dev.holdfast.cli.demo.DatabaseGuest;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.lab.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * What runs in the demo's virtual machine.
 *
 * @param kind as {@code --guest} calls it, and the guest's name
 * @param imageOptions of {@code infra/ci/vm-image}
 * @param outerPort at the guest's address
 * @param innerPort in the machine
 * @param memory of the machine, in bytes
 */
record MachineInside(String kind, List<String> imageOptions, int outerPort, int innerPort, long memory, Content content) {

    private static final ProbeTiming TIMING =
            ProbeTiming.builder()
                    .set(ProbeTiming::timeout, Duration.ofSeconds(5))
                    .set(ProbeTiming::failuresBeforeDown, 5)
                    .set(ProbeTiming::startWithin, Duration.ofMinutes(3))
                    .build();
    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final Duration LOST_AFTER = Duration.ofSeconds(1);

    /** How it is asked whether it answers, loaded, and looked at afterwards. */
    interface Content {

        /** What this machine lacks to make its disk. */
        default Optional<String> missing() {
            return Optional.empty();
        }

        ProbeSpec probe();

        LoadSettings load(String address, String run);

        /** See {@link DemoGuest#keptRows}. */
        BitSet keptRows(Path disk, String run) throws IOException;
    }

    /** Rows behind a web server. */
    static final MachineInside ROWS = new MachineInside("vm", List.of(), 8080, 80, 160L << 20, new Content() {
        @Override
        public ProbeSpec probe() {
            return ProbeSpec.Http.builder().set(ProbeSpec.Http::timing, TIMING).build();
        }

        /** Slow: each row is a request of its own to a machine that may be emulated. */
        @Override
        public LoadSettings load(String address, String run) {
            return new LoadSettings("http://" + address + ":8080", "", "", run, 2, 10, ANSWER, LOST_AFTER, 100_000);
        }

        @Override
        public BitSet keptRows(Path disk, String run) throws IOException {
            return MachineImage.rows(disk, run);
        }
    });

    /** A PostgreSQL. */
    static final MachineInside POSTGRES =
            new MachineInside("vm-postgres", List.of("--postgres"), 5432, 5432, 384L << 20, new Content() {
                @Override
                public Optional<String> missing() {
                    return new PostgresGuest().missing();
                }

                @Override
                public ProbeSpec probe() {
                    return ProbeSpec.Sql.builder()
                            .set(ProbeSpec.Sql::url, "jdbc:postgresql://${address}:${port}/postgres")
                            .set(ProbeSpec.Sql::user, DatabaseGuest.NAME)
                            .set(ProbeSpec.Sql::query, "SELECT 1")
                            .set(ProbeSpec.Sql::timing, TIMING)
                            .build();
                }

                @Override
                public LoadSettings load(String address, String run) {
                    return new LoadSettings("jdbc:postgresql://" + address + ":5432/postgres", DatabaseGuest.NAME,
                            DatabaseGuest.NAME, run, 2, 50, ANSWER, LOST_AFTER, 1_000_000);
                }

                @Override
                public BitSet keptRows(Path disk, String run) throws IOException {
                    return MachineImage.inFileSystem(disk, fileSystem -> {
                        Path folder = MachineImage.folder(fileSystem, "/postgres/data");
                        try {
                            return PostgresBranch.rows(folder, run);
                        } finally {
                            FileTree.discard(folder);
                        }
                    });
                }
            });
}
