package dev.holdfast.cli.guest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command as a person types it, with a cluster that is off. */
class GuestImportTest {

    @TempDir
    private Path folder;

    private Path data;
    private Path written;
    private String said;

    @BeforeEach
    void makeDatabase() throws IOException {
        data = Files.createDirectories(folder.resolve("shop-data"));
        written = folder.resolve("shop.yaml");
        Files.createDirectory(data.resolve("global"));
        Files.createDirectory(data.resolve("pg_tblspc"));
        Files.writeString(data.resolve("PG_VERSION"), "15\n");
        Files.writeString(data.resolve("postgresql.conf"), "");
        Files.writeString(data.resolve("global/pg_control"), "control");
    }

    private int run(String... more) {
        StringWriter text = new StringWriter();
        String[] all = new String[more.length + 5];
        System.arraycopy(new String[] {"guest", "import", data.toString(), "--data", folder.resolve("cluster").toString()}, 0, all, 0, 5);
        System.arraycopy(more, 0, all, 5, more.length);
        int code = Holdfast.commandLine().setOut(new PrintWriter(text, true)).setErr(new PrintWriter(text, true)).execute(all);
        said = text.toString();
        return code;
    }

    @Test
    void aCheckWritesNothingAndNeedsNoCluster() {
        assertThat(run("--check", "--name", "shop")).as(said).isEqualTo(ExitCode.OK);

        assertThat(said).contains("shop: the data folder of PostgreSQL 15", "note: systemd must not start it", "name: shop");
        assertThat(folder.resolve("cluster")).doesNotExist();

        assertThat(run("--check", "--name", "shop", "-o", "json")).isEqualTo(ExitCode.OK);
        assertThat(said).contains("{\"guest\":\"shop\",", "\"files\":[\"data\"]");
        assertThat(run("--check", "--name", "Not A Name")).isEqualTo(ExitCode.USAGE);
        assertThat(said).contains("name");
    }

    @Test
    void theDataWaitsAtTheNodeAndTheFileThatWasEditedStays() throws IOException {
        assertThat(run("--name", "shop")).as("without a cluster").isEqualTo(ExitCode.NO_ANSWER);
        LocalCluster.create(folder.resolve("cluster"), Blueprint.of(3, "fast"));

        assertThat(run("--name", "shop", "--node", "b", "--write", written.toString())).as(said).isEqualTo(ExitCode.OK);

        assertThat(folder.resolve("cluster/b/volumes/.import/shop/data/global/pg_control")).hasContent("control");
        assertThat(Files.readString(written)).contains("allowed: [b]");
        assertThat(said).contains("run the same command with --add");

        Files.writeString(written, Files.readString(written).replace("port: 5432", "port: 5433"));
        assertThat(run("--name", "shop", "--node", "b", "--write", written.toString())).as(said).isEqualTo(ExitCode.OK);
        assertThat(Files.readString(written)).contains("port: 5433");

        assertThat(run("--name", "shop", "--node", "c", "--write", written.toString())).as(said).isEqualTo(ExitCode.OK);
        assertThat(Files.readString(written)).contains("port: 5433", "allowed: [c]");

        assertThat(run("--name", "other", "--write", written.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(said).contains("describes guest shop");
    }

    @Test
    void dataOfAGuestThatIsThereIsNotTouched() throws IOException {
        LocalCluster.create(folder.resolve("cluster"), Blueprint.of(3, "fast"));
        Files.createDirectories(folder.resolve("cluster/a/volumes/shop/live/rows"));

        assertThat(run("--name", "shop", "--write", written.toString())).isEqualTo(ExitCode.USAGE);

        assertThat(said).contains("already has data of guest shop", "--name");
        assertThat(written).doesNotExist();
    }

    @Test
    void dataThatIsTooLargeForADirectoryVolumeIsWarnedOf() throws IOException {
        try (RandomAccessFile table = new RandomAccessFile(data.resolve("table").toFile(), "rw")) {
            table.setLength(7L << 30);
        }

        assertThat(run("--check", "--name", "shop")).isEqualTo(ExitCode.OK);
        assertThat(said).contains("warning: shop has 7.0 GiB of data", "over 6.0 GiB gets no replicas", "--dataset");
    }
}
