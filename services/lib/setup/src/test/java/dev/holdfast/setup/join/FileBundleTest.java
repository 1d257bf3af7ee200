package dev.holdfast.setup.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileBundleTest {

    @TempDir
    Path from;

    @TempDir
    Path to;

    @Test
    void theNamedPartsArriveForTheOwnerAloneAndReplaceNothing() throws IOException {
        Files.createDirectories(from.resolve("b/empty"));
        Files.write(from.resolve("b/key"), new byte[] {0, -1, 10});
        Files.writeString(from.resolve("other"), "stays");
        FileBundle bundle = FileBundle.read(from, from.resolve("b"));

        bundle.writeTo(to);

        assertThat(to.resolve("b/empty")).isEmptyDirectory();
        assertThat(to.resolve("b/key")).hasSameBinaryContentAs(from.resolve("b/key"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(to.resolve("b/key")))).isEqualTo("rw-------");
        assertThat(to.resolve("other")).doesNotExist();
        assertThatThrownBy(() -> bundle.writeTo(to)).isInstanceOf(IOException.class);
    }

    @Test
    void noPathLeavesTheFolder() {
        for (String path : List.of("/../beside", "/" + to.resolve("beside"))) {
            assertThatThrownBy(() -> new FileBundle(Map.of(path, "")).writeTo(to.resolve("root"))).hasMessageContaining("outside");
        }
        assertThat(to).isEmptyDirectory();
    }
}
