package dev.holdfast.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.storage.manifest.ManifestFile.Counts;
import dev.holdfast.storage.volume.ReadableSnapshot.Layout;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a backup says of itself, and what is refused of it. */
class DescriptionTest {

    /** Backups are kept for years: this text has to stay readable. */
    private static final String VERSION_1 = """
            {"version": 1, "cluster": "clinic", "clusterId": "id", "nodeAddresses": {"a": "10.0.0.1"}, "node": "b",
             "dataAt": "2026-03-01T02:00:00Z", "layout": "files", "folder": "files", "names": 3, "files": 2, "bytes": 7, "storedFiles": 2,
             "storedBytes": 7, "devices": [{"file": "disk.zvol", "snapshot": "0123abcd", "bytes": 9, "data": 4}],
             "command": ["nohup", "serve"], "spec": "name: db\\nport: 80\\nprobe: {kind: tcp}\\ncommand: [nohup, serve]\\n",
             "addedLater": true}
            """;

    static Description description(long bytes) {
        return new Description(
                "name: db\nport: 80\nprobe: {kind: tcp}\ncommand: [nohup, serve]\n",
                List.of("nohup", "serve"),
                "clinic",
                "id",
                Map.of("a", "10.0.0.1"),
                "b",
                TestBackups.DATA_AT,
                Layout.FILES,
                "files",
                new Counts(3, 2, bytes, 2, bytes),
                List.of(new Description.Device("disk.zvol", "0123abcd", 9, 4)),
                List.of());
    }

    private static Description decode(String text) throws Exception {
        return Description.decode(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void theFirstVersionIsReadAndWritten() throws Exception {
        assertThat(decode(VERSION_1))
                .isEqualTo(description(7))
                .isEqualTo(Description.decode(description(7).encode()));
    }

    @Test
    void aCommandThatANewGuestMayNotHaveIsStillRead() throws Exception {
        String handingOver = VERSION_1
                .replace("\"nohup\", \"serve\"", "\"docker\", \"run\", \"db\"")
                .replace("nohup, serve", "docker, run, db");

        assertThat(decode(handingOver).spec().command()).containsExactly("docker", "run", "db");
    }

    @Test
    void aNewerVersionIsNoDamage() {
        ArchiveFixture.assertFails(
                Kind.OTHER, "newer release", () -> decode(VERSION_1.replace("\"version\": 1", "\"version\": 2")));
    }

    @Test
    void namesThatLeadOutOfTheFolderAreRefused() {
        assertThatThrownBy(() -> decode(VERSION_1.replace("disk.zvol", "../disk")))
                .isInstanceOf(SnapshotDamaged.class);
        assertThatThrownBy(() -> decode(VERSION_1.replace("\"folder\": \"files\"", "\"folder\": \"..\"")))
                .isInstanceOf(SnapshotDamaged.class);
    }

    @Test
    void aFileWithTheNameOfALinkBesideItIsRefused() throws Exception {
        Survey survey = new Survey();
        survey.add(new Node("/volume", "dir", 0, 0, ""));
        survey.add(new Node("/volume/a", "symlink", 0, 0, ""));
        survey.add(new Node("/volume/b", "dir", 0, 0, ""));
        survey.add(new Node("/volume/b/a", "file", 0, 0, ""));
        survey.requireSafe();

        survey.add(new Node("/volume/a", "file", 0, 0, ""));

        assertThatThrownBy(survey::requireSafe)
                .isInstanceOf(SnapshotDamaged.class)
                .hasMessageContaining("/volume/a");
    }

    @Test
    void aThinFileLiesInsideTheVolume() throws Exception {
        String whole = new String(description(7).encode(), StandardCharsets.UTF_8);
        for (String path : List.of("../x", "a/../../x", "/etc/x", "")) {
            String thin = "\"thin\" : [{\"path\": \"" + path + "\", \"bytes\": 7, \"data\": 0, \"mode\": 0}]";
            assertThatThrownBy(() -> decode(whole.replace("\"thin\" : [ ]", thin)))
                    .hasMessageContaining("no valid 'path'");
        }
    }
}
