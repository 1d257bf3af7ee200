package dev.holdfast.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.backup.remote.TargetServer;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class RepositoryTest {

    @TempDir
    private Path temp;

    @Test
    void filesAndStreamsComeBack() throws Exception {
        TestTarget vault = TestTarget.create();
        Catalogue catalogue = new Catalogue(vault.target(), temp.resolve("work"));
        catalogue.admit("db");
        assertThat(catalogue.guests()).containsExactly("db");
        assertThat(TargetServer.facts(vault.target()).refusesDeletion()).isTrue();
        Repository repository = new Repository(vault.target(), "db", temp.resolve("work"));
        Path source = Files.createDirectory(temp.resolve("source"));
        Files.writeString(source.resolve("a"), "hello");
        Repository.Summary made = repository.backup(source, List.of("--host", "db", "."), Progress.NONE);
        assertThat(repository.snapshots().getFirst().id()).isEqualTo(made.id());
        repository.restore(made.id(), temp.resolve("back"), List.of(), 5, Progress.NONE);
        assertThat(temp.resolve("back/a")).hasContent("hello");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        repository.dump(made.id(), "/a", out);
        assertThat(out).hasToString("hello");
        assertThat(TargetFile.read(vault.writeFile(temp.resolve("x.yaml")))).isEqualTo(vault.target());
    }
}
