package dev.holdfast.storage.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.manifest.Attributes;
import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Entry.SymbolicLink;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.manifest.Manifest;
import dev.holdfast.storage.manifest.ManifestFile;
import dev.holdfast.storage.manifest.ManifestFormat;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stored snapshot from a backup touches nothing outside its folder. */
class UnpackingTest {

    private static final Attributes USUAL = Attributes.plain(0755, 0);

    @TempDir
    private Path temp;

    private Path outside;

    @BeforeEach
    void aFolderOutside() throws IOException {
        outside = Files.createDirectory(temp.resolve("outside"));
        Files.writeString(outside.resolve("kept"), "kept");
    }

    @Test
    void nothingIsMadeThroughALinkOrAboveTheFolder() throws IOException {
        SymbolicLink link = new SymbolicLink("link", outside.toString());

        assertRefused("its parent", link, new Directory("link/new", USUAL));
        assertRefused("named twice", link, new Directory("link", USUAL));
        assertRefused("named twice", new SymbolicLink("link", outside + "/kept"), file("link"));
        assertRefused("not a valid file name", new Directory("../outside/new", USUAL));
        assertRefused("link to no file", link, new HardLink("mine", "link/kept"));
        assertRefused("not a valid file name", new HardLink("mine", "../outside/kept"));
    }

    @Test
    void noPartIsTakenFromBehindALink() throws IOException {
        assertRefused("part 0 is missing", new Directory("away", USUAL), file("away/kept"));
    }

    @Test
    void aChangedManifestIsRefused() throws IOException {
        byte[] bytes = manifest();
        bytes[20] ^= 1;

        assertThatThrownBy(() -> ManifestFile.open(Files.write(temp.resolve("manifest"), bytes)))
                .isInstanceOf(SnapshotDamaged.class);
    }

    private static RegularFile file(String path) {
        return new RegularFile(
                path, USUAL, 4, new BlockHashes(Blocks.sha256().digest("kept".getBytes(StandardCharsets.UTF_8))));
    }

    private static byte[] manifest(Entry... entries) {
        List<Entry> all = new ArrayList<>(List.of(new Directory("", USUAL)));
        all.addAll(List.of(entries));
        return ManifestFormat.encode(
                new Manifest("db", new Snapshot("1-1-0", 1, 1, Duration.ZERO, "a", Store.LIFE), Form.COMPLETE, all));
    }

    private void assertRefused(String words, Entry... entries) throws IOException {
        ManifestFile manifest = ManifestFile.open(Files.write(temp.resolve("manifest"), manifest(entries)));
        try (RestoredFolder folder = RestoredFolder.begin(temp.resolve("restored"))) {
            Files.createSymbolicLink(folder.scratch().resolve("away"), outside);

            assertThatThrownBy(() -> new Unpacking(folder.scratch(), done -> {}).all(manifest, folder))
                    .isInstanceOf(SnapshotDamaged.class)
                    .hasMessageContaining(words);
        }
        assertThat(temp.resolve("restored")).isEmptyDirectory();
        assertThat(outside.toFile().list()).containsExactly("kept");
        assertThat(outside.resolve("kept")).hasContent("kept");
    }
}
