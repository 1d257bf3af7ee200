package dev.holdfast.console.sites;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.console.live.LiveCluster;
import dev.holdfast.console.login.LeastRights;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * The process that reads one site: {@code SiteMain CLUSTER_YAML}. It answers each byte on its input with one line, and
 * ends when its input does, so it ends with the console. It logs in as the command line does.
 */
final class SiteMain {

    private final Path clusterYaml;
    private ClusterConfig config;
    private LiveCluster live;

    private SiteMain(Path clusterYaml) {
        this.clusterYaml = clusterYaml;
    }

    public static void main(String[] args) throws IOException {
        PrintStream pipe = System.out;
        System.setOut(System.err);
        SiteMain site = new SiteMain(Path.of(args[0]));
        while (System.in.read() >= 0) {
            pipe.println(site.summary().line());
            pipe.flush();
        }
        System.exit(0);
    }

    private Summary summary() {
        if (live == null) {
            try {
                config = read(clusterYaml);
            } catch (Failure unusable) {
                return Summary.unknown(unusable.getMessage());
            }
            live = LiveCluster.follow(
                    config, () -> LeastRights.open(read(clusterYaml), new ClusterFolder(clusterYaml.getParent())));
        }
        return Summary.of(config, live.now());
    }

    static ClusterConfig read(Path clusterYaml) {
        try {
            return ConfigFile.readCluster(clusterYaml);
        } catch (InvalidConfig invalid) {
            throw Failure.badInput(invalid.getMessage());
        } catch (UncheckedIOException unreadable) {
            throw Failure.badInput("Cannot read " + clusterYaml + ": " + Reason.of(unreadable.getCause())
                    + ". Copy it from a node of that site.");
        }
    }
}
