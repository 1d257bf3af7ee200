package dev.holdfast.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.node.NonVoter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DomainTest {

    private static final ClusterConfig PLAIN = new ClusterConfig(
            "clinic",
            "AAAAAAAAAAAAAAAAAAAAAA",
            new Addresses(Map.of("a", "10.77.0.1", "b", "10.77.0.2", "c", "10.77.0.3")),
            List.of("a", "b", "c"),
            "fast",
            Optional.empty(),
            Optional.empty());
    private static final ClusterConfig WEST = PLAIN.inDomain(Optional.of("clinic-west"));

    @Test
    void theNamesOfTheNodesKeepTheDomainThroughEveryChange() {
        ClusterConfig changed = WEST.secured(true)
                .with(List.of(new NonVoter("d", 4, "10.77.0.4")))
                .at(Map.of("a", "10.77.0.9"));

        assertThat(changed.hostOf("d")).isEqualTo("d.clinic-west.holdfast");
        assertThat(changed.brokers()).startsWith("a.clinic-west.holdfast:19092,");
    }

    @Test
    void itIsWrittenOnlyIfItWasAskedFor(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("node.yaml");

        ConfigFile.write(file, new NodeConfig(PLAIN, "a"));
        assertThat(file).content().doesNotContain("domain");

        ConfigFile.write(file, new NodeConfig(WEST, "a"));
        assertThat(ConfigFile.readNode(file).host()).isEqualTo("a.clinic-west.holdfast");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "West", "west-", "west.example", "a b", "abcdefghijklmnopqrstuvwxyzabcde"})
    void whatIsNoLabelOfAHostNameIsRefused(String domain) {
        assertThatThrownBy(() -> PLAIN.inDomain(Optional.of(domain)))
                .isInstanceOf(InvalidConfig.class)
                .hasMessageContainingAll("domain", "small letters");
    }
}
