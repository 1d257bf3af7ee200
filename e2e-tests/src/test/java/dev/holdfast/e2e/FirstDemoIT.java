package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.demo.DatabaseGuest;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What 'demo --keep' of the first release left runs on the package of this release, which has no laboratory. */
@Tag("release")
class FirstDemoIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Path folder =
            Path.of("target", "e2e", "first-demo-" + System.nanoTime()).toAbsolutePath();
    private final Path data = folder.resolve("data");

    @Test
    void itsDatabaseAnswersWithAllItsRows() throws Exception {
        FirstRelease old = FirstRelease.built();
        SharedMachines.end();
        Files.createDirectories(folder);
        Command.run(
                0,
                folder,
                List.of("dpkg-deb", "-x", LabMachines.PACKAGE.toAbsolutePath().toString(), "package"));
        try {
            old.holdfast(ExitCode.OK, data, "demo", "--keep", "--profile", "fast");
            long rows = awaitRows();
            assertThat(rows).isPositive();
            old.holdfast(ExitCode.OK, data, "down");

            assertThat(installed(ExitCode.USAGE, "demo")).contains("holdfast-lab");
            installed(ExitCode.OK, "up");

            assertThat(awaitRows()).isEqualTo(rows);
            installed(ExitCode.OK, "replay");
            installed(ExitCode.OK, "audit");
        } finally {
            LocalCluster.open(data).killAll();
        }
    }

    private String installed(int expected, String... arguments) throws IOException, InterruptedException {
        List<String> holdfast = DemoRun.holdfast(folder.resolve("package/usr/lib/holdfast/lib"), arguments);
        return Command.run(
                expected,
                folder,
                Stream.concat(holdfast.stream(), Stream.of("--data", data.toString()))
                        .toList());
    }

    private long awaitRows() {
        long[] rows = {-1};
        assertThat(Waiting.until(
                        () -> {
                            rows[0] = rows();
                            return rows[0] >= 0;
                        },
                        PATIENCE))
                .as("the database answers")
                .isTrue();
        return rows[0];
    }

    /** Negative while it does not answer. */
    private long rows() {
        String url = DatabaseGuest.url(LocalCluster.open(data).config().net() + ".100.1", 9092);
        try (Connection shop = DriverManager.getConnection(url, "shop", "shop");
                ResultSet count = shop.createStatement().executeQuery("SELECT COUNT(*) FROM load_rows")) {
            count.next();
            return count.getLong(1);
        } catch (SQLException notYet) {
            return -1;
        }
    }
}
