package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.NativeCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real folders, entered by a user that exists nowhere. */
class DataFolderTest {

    private static final Account ACCOUNT = new Account(3_999_999_123L, 3_999_999_124L, List.of());

    @TempDir
    private Path root;

    private Path node;
    private Path live;

    @BeforeEach
    void aNode() throws IOException {
        Assumptions.assumeTrue(NativeCalls.effectiveUser() == 0, "only root can change the owner of a folder");
        node = folder(root.resolve("holdfast/a"), "rwxr-xr-x");
        folder(node.resolve("volumes"), "rwx------");
        folder(node.resolve("volumes/db"), "rwx------");
        live = folder(node.resolve("volumes/db/live"), "rwx------");
        mode(root.resolve("holdfast"), "rwx------");
        mode(root, "rwxr-xr-x");
    }

    @Test
    void aNewDataFolderBelongsToTheAccountWhichReachesIt() throws IOException {
        open();

        assertThat(Files.getAttribute(live, "unix:uid")).isEqualTo((int) ACCOUNT.user());
        assertThat(Files.getAttribute(live, "unix:gid")).isEqualTo((int) ACCOUNT.group());
        assertThat(mode(live)).isEqualTo("rwx------");
        assertThat(mode(node.resolve("volumes"))).isEqualTo("rwx-----x");
    }

    @Test
    void whatLiesBesideTheWayStaysClosed() throws IOException {
        Path log = folder(node.resolve("kafka"), "rwxr-xr-x");
        Path other = folder(node.resolve("volumes/web"), "rwxr-xr-x");

        open();

        assertThat(mode(log)).isEqualTo("rwxr-x---");
        assertThat(mode(other)).isEqualTo("rwxr-x---");
    }

    @Test
    void theWayToAnotherGuestsDataStaysOpen() throws IOException {
        Path other = folder(node.resolve("volumes/web"), "rwx-----x");

        open();

        assertThat(mode(other)).isEqualTo("rwx-----x");
    }

    @Test
    void whatEverybodyCouldReachStaysAsItWas() throws IOException {
        Path log = folder(node.resolve("kafka"), "rwxr-xr-x");
        mode(root.resolve("holdfast"), "rwxr-xr-x");

        open();

        assertThat(mode(log)).isEqualTo("rwxr-xr-x");
        assertThat(mode(node)).isEqualTo("rwxr-xr-x");
    }

    @Test
    void aFolderThatIsNotOursIsLeftAsItIsAndWhatOpensItForTheAccountAloneIsNamed() throws IOException {
        mode(root, "rwx------");

        assertThatThrownBy(this::open)
                .isInstanceOf(IOException.class)
                .hasMessageContaining(": setfacl -m u:3999999123:x " + root + " (package acl), or");
        assertThat(mode(root)).isEqualTo("rwx------");

        Files.setAttribute(root, "unix:uid", (int) ACCOUNT.user());
        mode(root, "rw-r-xr-x");
        assertThatThrownBy(this::open).hasMessageContaining(": chmod u+x " + root + ", or");
    }

    @Test
    void dataOfAnotherUserIsNotGivenAway() throws IOException {
        Files.createFile(live.resolve("rows"));

        assertThatThrownBy(this::open)
                .isInstanceOf(IOException.class)
                .hasMessageEndingWith("chown -R 3999999123:3999999124 " + live);
        assertThat(Files.getAttribute(live, "unix:uid")).isEqualTo(0);
    }

    @Test
    void whatWasImportedForANewGuestIsGivenUnlessItHasAnOwner() throws IOException {
        Path disk = Files.createFile(live.resolve("disk.raw"));
        Path link = Files.createSymbolicLink(live.resolve("link"), root);
        Path owned = Files.createFile(live.resolve("owned"));
        Files.setAttribute(owned, "unix:uid", 4711);

        new DataFolder(live, ACCOUNT, root.resolve("holdfast")).open(true);

        assertThat(Files.getAttribute(disk, "unix:uid")).isEqualTo((int) ACCOUNT.user());
        assertThat(Files.getAttribute(link, "unix:uid", LinkOption.NOFOLLOW_LINKS)).isEqualTo((int) ACCOUNT.user());
        assertThat(Files.getAttribute(owned, "unix:uid")).isEqualTo(4711);
        assertThat(Files.getAttribute(root, "unix:uid")).isEqualTo(0);
    }

    private void open() throws IOException {
        new DataFolder(live, ACCOUNT, root.resolve("holdfast")).open(false);
    }

    private static Path folder(Path path, String mode) throws IOException {
        Files.createDirectories(path);
        mode(path, mode);
        return path;
    }

    private static void mode(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
