package dev.holdfast.cli.setup;

import java.net.URI;
import picocli.CommandLine.Option;

/** What is chosen for a new cluster of machines, whichever command makes it. */
final class ClusterOptions {

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            defaultValue = "default",
            description = "Timing: rapid, fast, default or careful. Default: ${DEFAULT-VALUE}")
    String profile;

    @Option(
            names = "--dataset",
            paramLabel = "DATASET",
            description = "Keep guests' volumes under this ZFS dataset of each host, for example tank/holdfast. "
                    + "Default: plain directories")
    String dataset;

    @Option(
            names = "--domain",
            paramLabel = "DOMAIN",
            description = "Call the nodes NODE.DOMAIN.holdfast, so that one client can tell several clusters apart. "
                    + "It cannot be changed later. Default: NODE.holdfast")
    String domain;

    @Option(
            names = "--registry-url",
            paramLabel = "URL",
            description =
                    "URL of a schema registry whose ids the cluster uses. It cannot be changed later. Default: none")
    URI registryUrl;
}
