package dev.holdfast.cluster.security;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.core.node.NonVoter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/** The secrets of three voters and a node d, without any other file of a cluster. */
public record TestSecrets(Path root) {

    public static final ClusterConfig CONFIG = new ClusterConfig(
                    "test", Uuid.randomUuid().toString(), new Net("127.99"), List.of("a", "b", "c"), "fast", Optional.empty(),
                    Optional.empty())
            .secured(true)
            .with(List.of(new NonVoter("d", 4, null)));

    public static TestSecrets create(Path root) throws IOException {
        TestSecrets made = new TestSecrets(root);
        made.cluster().create(CONFIG);
        return made;
    }

    ClusterSecrets cluster() {
        return new ClusterSecrets(root.resolve("security"));
    }

    /** Another machine each time. */
    public NodeSecrets machine(String node) throws IOException {
        NodeSecrets secrets = new NodeSecrets(Files.createTempDirectory(root, node));
        cluster().equip(secrets, CONFIG, node);
        return secrets;
    }

    public String keyOf(String node) throws IOException {
        return Files.readString(cluster().signingKeyOf(node));
    }
}
