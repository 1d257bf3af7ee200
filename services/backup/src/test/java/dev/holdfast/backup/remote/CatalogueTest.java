package dev.holdfast.backup.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.host.file.FileTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(120)
class CatalogueTest {

    @TempDir
    private Path work;

    @Test
    void twoNodesThatAdmitAGuestAtOnceMakeOneRepository() throws Exception {
        TestTarget vault = TestTarget.create();
        Callable<Object> admit = () -> {
            new Catalogue(vault.target(), work).admit("db");
            return null;
        };

        try (ExecutorService nodes = Executors.newFixedThreadPool(2)) {
            for (Future<Object> done : nodes.invokeAll(List.of(admit, admit))) {
                done.get();
            }
        }

        assertThat(new Catalogue(vault.target(), work).guests()).containsExactly("db");
        assertThat(vault.folder().resolve("db/keys").toFile().list()).hasSize(1);
    }

    @Test
    void anAdmissionThatWasKilledIsFinishedByTheNext() throws Exception {
        TestTarget vault = TestTarget.create();
        vault.seed("unnamed");
        vault.seed("keys-only");
        Files.delete(vault.folder().resolve("keys-only/config"));
        Catalogue catalogue = new Catalogue(vault.target(), work);

        catalogue.admit("unnamed");
        catalogue.admit("keys-only");

        assertThat(catalogue.guests()).containsExactly("keys-only", "unnamed");
        assertThat(new Repository(vault.target(), "keys-only", work).snapshots())
                .isEmpty();
    }

    @Test
    void aLostRepositoryIsMadeAnewOnlyWhenAPersonAsks() throws Exception {
        TestTarget vault = TestTarget.create();
        Catalogue catalogue = new Catalogue(vault.fullRights(), work);
        catalogue.admit("db");
        assertThat(catalogue.renew("db")).isFalse();
        FileTree.discard(vault.folder().resolve("db"));

        catalogue.admit("db");
        assertThat(vault.folder().resolve("db")).doesNotExist();

        assertThat(catalogue.renew("db")).isTrue();
        assertThat(new Repository(vault.target(), "db", work).snapshots()).isEmpty();
        assertThatThrownBy(() -> catalogue.renew("web")).hasMessageContaining("never had backups of web");
    }

    @Test
    void aNodeMakesNothingOnATargetWithoutACatalogue() {
        TestTarget vault = TestTarget.empty();

        assertThatThrownBy(() -> new Catalogue(vault.target(), work).admit("db"))
                .hasMessageContaining("backup target set");

        assertThat(vault.folder()).isEmptyDirectory();
    }

    @Test
    void aCatalogueIsNeverMadeOverAWrongPassword() {
        TestTarget vault = TestTarget.create();
        Catalogue catalogue = new Catalogue(new Target("vault", vault.target().address(), "another", null, 0), work);

        assertThatThrownBy(catalogue::create).hasMessageContaining("this password does not open");

        assertThat(vault.folder().resolve("_holdfast/keys").toFile().list()).hasSize(1);
    }
}
