package dev.holdfast.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.GuestSpec;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileViewTest {

    @TempDir
    private Path folder;

    @Test
    void programsAndClassPathsAreShownAndOtherFoldersAreEmpty() throws Exception {
        Path java = file("jdk-25/bin/java", "rwxr-xr-x");
        Files.createSymbolicLink(folder.resolve("jdk"), Path.of("jdk-25"));
        Path jar = file("check out/lib/shop.jar", "rw-r--r--");
        Path classes = file("classes/Shop.class", "rw-r--r--").getParent();
        Path settings = file("settings/shop.conf", "rw-r--r--");
        Path evidence = file("evidence/shop.log", "rw-r--r--").getParent();

        FileView view = view(
                List.of(),
                folder + "/jdk/bin/java",
                "-cp",
                jar + ":" + classes,
                "--config=" + settings,
                "--evidence=" + evidence,
                "--log=" + folder + "/logs/shop.log");

        assertThat(view.shown())
                .containsExactlyInAnyOrder(java.getParent().getParent(), jar.getParent(), classes, settings);
        assertThat(view.scratch()).contains(evidence, folder.resolve("logs"));
        assertThat(view.arguments()).containsSequence("--symlink", folder + "/jdk-25", folder + "/jdk");
    }

    @Test
    void nothingOfTheClustersFolderIsShownWhateverNamesIt() throws Exception {
        Path program = file("app/run", "rwxr-xr-x");
        Path key = file("app/cluster/a/key", "rw-r--r--");
        Path script = file("app/cluster/b/live/x.sh", "rwxr-xr-x");
        Path link = Files.createSymbolicLink(folder.resolve("link"), key);

        FileView view = view(
                List.of(folder.resolve("app/cluster")),
                program.toString(),
                key.toString(),
                script.toString(),
                "" + link);

        assertThat(view.shows(program)).isTrue();
        assertThat(List.of(key, script)).noneMatch(view::shows);
    }

    @Test
    void aSocketThatAppearsInAShownFolderEndsTheProof() throws Exception {
        Path program = file("app/run", "rwxr-xr-x");
        HostSockets sockets = new HostSockets(view(List.of(), program.toString()));
        sockets.requireNoNew();

        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(program.resolveSibling("socket")));

            assertThatThrownBy(sockets::requireNoNew)
                    .isInstanceOf(NotProven.class)
                    .hasMessageContaining("app/socket appeared");
        }
    }

    private FileView view(List<Path> hidden, String... command) throws IOException {
        GuestSpec spec = ProofNode.spec(
                "name: shop\nport: 80\nprobe: {kind: tcp}\ncommand: ['%s']".formatted(String.join("', '", command)));
        return new FileView(
                NamedPaths.of(spec, Starter.values(spec, "a", "/usr/lib/holdfast", null)), List.of(), hidden);
    }

    private Path file(String name, String mode) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        for (Path each = file.getParent(); !each.equals(folder); each = each.getParent()) {
            Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return Files.setPosixFilePermissions(Files.createFile(file), PosixFilePermissions.fromString(mode));
    }
}
