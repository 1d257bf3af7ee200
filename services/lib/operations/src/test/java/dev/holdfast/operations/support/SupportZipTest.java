package dev.holdfast.operations.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupportZipTest {

    private final BundleContents contents = new BundleContents(new Secrets());

    @TempDir
    private Path folder;

    @Test
    void aBundleThatIsNotCompletedLeavesNothingAndKeepsTheOldFile() throws IOException {
        Path target = Files.writeString(folder.resolve("support.zip"), "older");

        try (SupportZip bundle = new SupportZip(target, true, contents)) {
            bundle.add("status.txt", "status", new byte[100]);
            Files.writeString(bundle.scratch("journal.part"), "half");
        }

        assertThat(folder.toFile().list()).containsExactly("support.zip");
        assertThat(target).hasContent("older");
    }

    @Test
    void aFileThatAppearsMeanwhileIsNotReplaced() throws IOException {
        Path target = folder.resolve("support.zip");

        try (SupportZip bundle = new SupportZip(target, false, contents)) {
            Files.writeString(target, "of another run");
            assertThatThrownBy(bundle::complete).isInstanceOf(Failure.class);
        }

        assertThat(target).hasContent("of another run");
    }

    @Test
    void onlyARegularFileIsEverReplaced() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("other"));

        assertThatThrownBy(() -> new SupportZip(link, true, contents)).hasMessageContaining("not a regular file");
        assertThatThrownBy(() -> new SupportZip(folder, true, contents)).hasMessageContaining("not a regular file");
        assertThatThrownBy(() -> new SupportZip(folder.resolve("no/x.zip"), true, contents))
                .hasMessageContaining("does not exist");
    }
}
