package dev.holdfast.operations.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data folders of databases, which look as those of the packages do. */
class DatabaseDraftTest {

    private static final Wishes NONE = new Wishes(null, null, Map.of(), null, Map.of(), null, 0, false);

    @TempDir
    private Path folder;

    private Path data;

    @BeforeEach
    void makePostgresql() throws IOException {
        data = Files.createDirectory(folder.resolve("shop-data"));
        Files.createDirectories(data.resolve("global"));
        Files.createDirectories(data.resolve("pg_tblspc"));
        Files.writeString(data.resolve("PG_VERSION"), "15\n");
        Files.writeString(data.resolve("global/pg_control"), "control");
        Files.writeString(data.resolve("postgresql.conf"), "");
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aStoppedPostgresqlBecomesAGuestWithItsOwnersAndModes() throws IOException {
        Draft draft = DatabaseDraft.of(data, NONE);
        TargetNode node = new TargetNode("a", folder.resolve("volumes"), Optional.empty());

        new Importer(data, NONE, _ -> { }).bring(draft, node, false);

        Path copy = StagedPlace.of(node, "postgresql").resolve("data");
        assertThat(copy.resolve("global/pg_control")).hasContent("control");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy))).isEqualTo("rwx------");
        assertThat(Files.getOwner(copy)).isEqualTo(Files.getOwner(data));
        GuestSpecReading reading = GuestSpecFile.parse("guest", GuestText.of(draft, data.toString(), List.of("a")));
        assertThat(reading).as(reading.toString()).isInstanceOf(GuestSpecReading.Accepted.class);
        GuestSpec guest = ((GuestSpecReading.Accepted) reading).spec();
        assertThat(guest.port()).isEqualTo(5432);
        assertThat(guest.runAs().user()).isEqualTo(Files.getOwner(data).getName());
        assertThat(guest.command().getLast()).contains("kill -INT $server").contains("\n");
        assertThat(guest.command().getLast()).as("another one here may have the same port").contains("unix_socket_directories=\"$sockets\"");
        assertThat(guest.environment()).containsEntry("sockets", "${volume}");
        assertThat(draft.notes()).anyMatch(note -> note.contains("systemctl mask postgresql"));
    }

    @Test
    void aPostgresqlThatRunsIsRefused() throws Exception {
        // What tells it is its name and the folder that it works in.
        Path program = Files.copy(Path.of("/bin/sleep"), folder.resolve("postgres"));
        Process server = new ProcessBuilder(program.toString(), "60").directory(data.toFile()).start();
        try {
            assertThatThrownBy(() -> DatabaseDraft.of(data, NONE))
                    .isInstanceOf(Failure.class)
                    .hasMessageContaining("process " + server.pid() + " (postgres)")
                    .hasMessageContaining("systemctl stop postgresql");
        } finally {
            server.destroyForcibly().waitFor();
        }
        Files.writeString(data.resolve("postmaster.pid"), server.pid() + "\n" + data + "\n");
        assertThat(DatabaseDraft.of(data, NONE).guest()).as("after a crash the file stays").isEqualTo("postgresql");
    }

    @Test
    void aTablespaceElsewhereIsRefusedWithWhatToDo() throws IOException {
        Files.createSymbolicLink(data.resolve("pg_tblspc/16384"), folder.resolve("fast"));

        assertThatThrownBy(() -> DatabaseDraft.of(data, NONE))
                .isInstanceOf(Failure.class).hasMessageContaining("/fast").hasMessageContaining("SET TABLESPACE");
    }

    @Test
    void aStoppedMariadbBecomesAGuestToo() throws IOException {
        Path mariadb = Files.createDirectories(folder.resolve("mysql"));
        Files.createDirectory(mariadb.resolve("mysql"));
        Files.writeString(mariadb.resolve("ibdata1"), "");

        Draft draft = DatabaseDraft.of(mariadb, new Wishes("shop", null, Map.of(), null, Map.of(), null, 0, false));

        assertThat(GuestSpecFile.parse("guest", GuestText.of(draft, "x", List.of()))).isInstanceOf(GuestSpecReading.Accepted.class);
        assertThat(draft.guest()).isEqualTo("shop");
    }

    @Test
    void anyOtherFolderIsRefused() {
        assertThatThrownBy(() -> DatabaseDraft.of(folder, NONE))
                .isInstanceOf(Failure.class).hasMessageContaining("not a data folder of PostgreSQL");
    }
}
