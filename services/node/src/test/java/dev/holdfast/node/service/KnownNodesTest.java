package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.names.HostsFile;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.node.Timing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownNodesTest {

    private static final List<String> VOTERS = List.of("a", "b", "c");
    private static final ClusterConfig CLUSTER = new ClusterConfig(
            "test", "AAAAAAAAAAAAAAAAAAAAAA", new Addresses(Map.of("a", "10.0.0.1", "b", "10.0.0.2", "c", "10.0.0.3")), VOTERS, "fast",
            Optional.empty(), Optional.empty());
    private static final ClusterSettings B_MOVED = new ClusterSettings(1, "id", "topic", VOTERS, Timing.FAST, Duration.ZERO, 3, "test", "")
            .nextWithAddress("b", "10.1.0.2", "test", "");

    @TempDir
    Path data;

    private NodeFolder folder;

    @BeforeEach
    void makeFiles() throws IOException {
        folder = new ClusterFolder(data).node("a");
        ConfigFile.write(new ClusterFolder(data).clusterYaml(), CLUSTER);
        ConfigFile.write(folder.nodeYaml(), new NodeConfig(CLUSTER, "a"));
    }

    @Test
    void anAddressOnTheLogReachesAllFilesOfTheMachine() {
        startAndRead(B_MOVED);

        assertThat(filed("b")).isEqualTo("10.1.0.2");
        assertThat(folder.run().resolve(HostsFile.NAME)).content().contains("10.1.0.2 b.holdfast");
        assertThat(ConfigFile.readCluster(new ClusterFolder(data).clusterYaml()).addressOf("b")).isEqualTo("10.1.0.2");
    }

    @Test
    void olderSettingsThatAreReadAfterARestartChangeNothing() {
        startAndRead(B_MOVED.nextWithAddress("b", "10.2.0.2", "test", ""));
        startAndRead(B_MOVED);

        assertThat(filed("b")).isEqualTo("10.2.0.2");
    }

    @Test
    void anAddressThatAPersonSetLaterIsNotTakenBack() throws IOException {
        startAndRead(B_MOVED);
        ConfigFile.write(folder.nodeYaml(), new NodeConfig(CLUSTER.at(Map.of("b", "10.2.0.2")), "a"));
        startAndRead(B_MOVED.nextWithAddress("c", "10.2.0.3", "test", ""));

        assertThat(List.of(filed("b"), filed("c"))).containsExactly("10.2.0.2", "10.2.0.3");
    }

    private void startAndRead(ClusterSettings settings) {
        new KnownNodes(ConfigFile.readNode(folder.nodeYaml()), folder).follow(settings);
    }

    private String filed(String node) {
        return ConfigFile.readNode(folder.nodeYaml()).cluster().addressOf(node);
    }

    @Test
    void theFileFollowsOtherVotersWithoutGuestsButNeverChangesThisNodesStorage() {
        List<GuestlessVoter> other = List.of(new GuestlessVoter("c", true));
        startAndRead(B_MOVED.withGuestless(other));
        startAndRead(B_MOVED.withGuestless(List.of(new GuestlessVoter("a", true))));

        assertThat(ConfigFile.readNode(folder.nodeYaml()).cluster().guestless()).isEqualTo(other);
    }
}
