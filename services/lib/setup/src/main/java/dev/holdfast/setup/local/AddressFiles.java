package dev.holdfast.setup.local;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The files of one cluster in a folder that name addresses: cluster.yaml, and node.yaml of each node there. */
public record AddressFiles(Path data, String clusterId) {

    /** @return the file, if there is one */
    public Optional<Path> setInCluster(String node, String address) {
        Path file = new ClusterFolder(data).clusterYaml();
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            ConfigFile.write(file, ConfigFile.readCluster(file).at(Map.of(node, address)));
            return Optional.of(file);
        } catch (IOException | UncheckedIOException | InvalidConfig cannot) {
            throw failure(cannot);
        }
    }

    /** @return the files */
    public List<Path> setInNodes(String node, String address) {
        List<Path> written = new ArrayList<>();
        try (Stream<Path> folders = Files.list(data)) {
            for (Path file : folders.sorted().map(folder -> new NodeFolder(folder).nodeYaml()).filter(Files::exists).toList()) {
                NodeConfig config = ConfigFile.readNode(file);
                if (config.cluster().clusterId().equals(clusterId)) {
                    ConfigFile.write(file, config.in(config.cluster().at(Map.of(node, address))));
                    written.add(file);
                }
            }
            return written;
        } catch (IOException | UncheckedIOException | InvalidConfig cannot) {
            throw failure(cannot);
        }
    }

    private Failure failure(Exception cannot) {
        return Failure.failed("the address cannot be written in " + data + ": " + cannot.getMessage() + ". "
                + "Fix that and repeat the command", cannot);
    }
}
