package dev.holdfast.lab.bench.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupBenchTest {

    @TempDir
    private Path place;

    @Test
    void theComparisonSeesAChangeAndTheSameSeedGivesTheSameBytes() throws IOException {
        GuestData data = new GuestData(10, 5, 2);
        Path one = place.resolve("one");
        Path other = place.resolve("other");
        data.write(one);
        data.write(other);

        data.change(one, 2, 16_000, 7);
        assertThat(GuestData.areEqual(one, other)).isFalse();
        data.change(other, 2, 16_000, 7);
        assertThat(GuestData.areEqual(one, other)).isTrue();
        assertThat(Folders.bytes(one)).isEqualTo(10_000_000);
    }

    @Test
    @Tag("release")
    void threeDaysAreBackedUpThinnedAndRestored() {
        List<String> lines = bench("--year --days 3 --size 3 --keep 0s,0s,0s");

        assertThat(lines).hasSize(4);
        assertThat(lines.get(0)).contains("\"day\":3,", "\"kept\":2,\"removed\":1");
        assertThat(lines.get(2)).contains("\"restored\":\"oldest\",\"day\":1,", "\"identical\":true");
        assertThat(lines.get(3)).contains("\"restored\":\"newest\",\"day\":3,", "\"identical\":true");
    }

    @Test
    @Tag("bench")
    void eachChangeIsMeasuredBothWays() {
        List<String> lines = bench("--rounds 1 --size 3");

        assertThat(lines).hasSize(12);
        assertThat(lines.subList(0, 8))
                .noneMatch(line -> line.contains("\"cpuSeconds\":0.0,") || line.contains("\"resticMb\":0.0,"));
        assertThat(lines.subList(0, 2)).allMatch(line -> line.matches(".*\"addedMb\":2\\.\\d+}"));
    }

    private List<String> bench(String arguments) {
        for (String tool : List.of("restic", "rclone")) {
            assumeTrue(
                    Stream.of(System.getenv("PATH").split(":"))
                            .anyMatch(folder -> Files.isExecutable(Path.of(folder, tool))),
                    "no " + tool + " here: infra/ci/prepare installs it");
        }
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Holdfast.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(("bench backup -o json --folder " + place + " " + arguments).split(" "));

        assertThat(code).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(place).isEmptyDirectory();
        return out.toString().lines().toList();
    }
}
