package dev.holdfast.setup.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.setup.local.Blueprint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuestlessFoldersTest {
    private static final Map<String, String> ADDRESSES = Map.of("a", "10.0.0.1", "b", "10.0.0.2", "c", "10.0.0.3");
    private static final Blueprint ON_ZFS = Blueprint.of(3, "default").on("tank/holdfast");

    @TempDir
    Path data;

    @Test
    void inAClusterOnZfsAVoterWithoutGuestsNeedsNoPoolAndTakesNoImport() {
        ClusterFolder folder = new ClusterFolder(data);
        MachineFolders.create(
                folder, ON_ZFS.withGuestless(List.of(new GuestlessVoter("c", false))), ADDRESSES, Optional.empty());
        ClusterConfig filed = ConfigFile.readNode(folder.node("c").nodeYaml()).cluster();

        assertThat(filed.datasetOf("c")).isEmpty();
        assertThat(filed.datasetOf("b")).contains("tank/holdfast");
        assertThatThrownBy(() -> TargetNode.find(data, "c"))
                .hasMessageContaining("takes no data. Do this on one of a, b");
    }

    @Test
    void aNameThatIsNoVoterIsRefusedBeforeAnythingIsWritten() {
        Blueprint wrong = ON_ZFS.withGuestless(List.of(new GuestlessVoter("C", false)));

        assertThatThrownBy(() -> MachineFolders.create(new ClusterFolder(data), wrong, ADDRESSES, Optional.empty()))
                .hasMessageContainingAll("noGuests", "C", "the voters are a, b, c");
        assertThat(data).isEmptyDirectory();
    }
}
