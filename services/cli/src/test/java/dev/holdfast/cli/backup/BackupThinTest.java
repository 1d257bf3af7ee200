package dev.holdfast.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs no restic: a check of snapshots that the log knows reads only their times of arrival. */
class BackupThinTest {

    private static final String LINE = """
            {"guest":"db","target":"vault","id":"%s","at":"%s","onLog":true,"verdict":%s,\
            "keep":{"dailyMs":0,"weeklyMs":0,"monthlyMs":0}}
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path place;

    @BeforeEach
    void threeBackupsOfWhichTheFirstIsProven() throws IOException {
        Path snapshots = Files.createDirectories(place.resolve("served/db/snapshots"));
        Files.writeString(place.resolve("served/db/config"), "config");
        Files.writeString(place.resolve("vault.yaml"), "address: /nowhere\npassword: test-only-password\n");
        StringBuilder known = new StringBuilder();
        for (int day = 1; day <= 3; day++) {
            String id = ("" + day).repeat(64);
            Instant arrival = Instant.parse("2024-03-0" + day + "T02:00:00Z");
            Files.setLastModifiedTime(Files.createFile(snapshots.resolve(id)), FileTime.from(arrival));
            known.append(LINE.formatted(id, arrival, day == 1 ? "\"proven\"" : null));
        }
        Files.writeString(place.resolve("known.json"), known);
    }

    @Test
    void aCheckSaysWhyEachBackupStaysOrGoesAndChangesNothing() {
        assertThat(thin("--known @/known.json --check")).isEqualTo(ExitCode.OK);

        assertThat(out.toString()).contains("""
                11111111  2024-03-01T02:00:00Z  keep: newest proven
                22222222  2024-03-02T02:00:00Z  remove
                33333333  2024-03-03T02:00:00Z  keep: newest
                """);
        assertThat(place.resolve("served/db/snapshots/" + "2".repeat(64))).exists();
        assertThat(place.resolve("served/_space")).doesNotExist();
        assertThat(place.resolve("state")).doesNotExist();
    }

    @Test
    void aProgramGetsALineForEachGuest() {
        assertThat(thin("--known @/known.json --check -o json")).isEqualTo(ExitCode.OK);

        assertThat(out.toString())
                .hasLineCount(1)
                .startsWith(
                        "{\"guest\":\"db\",\"outcome\":\"checked\",\"reason\":null,\"kept\":2,\"removed\":1,\"unknown\":0,")
                .contains("\"arrived\":\"2024-03-02T02:00:00Z\",\"fate\":\"remove\",\"removed\":true");
    }

    @Test
    void withoutTheLogNothingIsRemoved() {
        assertThat(thin("--data @/no-cluster")).isNotEqualTo(ExitCode.OK);

        assertThat(err.toString()).contains("Nothing was removed", "--known FILE");
    }

    @Test
    void theStateMayNotLieWhereNodesWrite() throws IOException {
        Files.createSymbolicLink(place.resolve("state"), place.resolve("served/db"));

        assertThat(thin("--known @/known.json")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("must be outside");
    }

    @Test
    void aMistypedGuestIsRefused() {
        assertThat(thin("--known @/known.json --remove-unknown bd")).isEqualTo(ExitCode.USAGE);

        assertThat(err.toString()).contains("--remove-unknown bd", "It has: db");
    }

    @Test
    void spaceNotesWhatItPrints() {
        assertThat(run("backup space @/served -o json")).isEqualTo(ExitCode.OK);

        assertThat(out.toString()).matches("\\{\"free\":\\d+,\"total\":\\d+,\"at\":\"[-0-9T:]+Z\"}\n");
        assertThat(place.resolve("served/_space/config")).content().isEqualToIgnoringWhitespace(out.toString());
    }

    private int thin(String arguments) {
        return run("backup thin @/served --target @/vault.yaml --state @/state " + arguments);
    }

    private int run(String arguments) {
        return Holdfast.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments.replace("@", place.toString()).split(" "));
    }
}
