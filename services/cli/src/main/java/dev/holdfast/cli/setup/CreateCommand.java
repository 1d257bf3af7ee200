package dev.holdfast.cli.setup;

import dev.holdfast.cli.verb.SetupVerb;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.setup.join.Creation;
import dev.holdfast.setup.join.Greeting;
import dev.holdfast.setup.join.Lobby;
import dev.holdfast.setup.join.LocalMachine;
import dev.holdfast.setup.join.Systemd;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a cluster of machines with one command on each. */
@Command(
        name = "create",
        description = {
            "Create a cluster of this host and others, with access control.",
            "Prints a 'join' line for the other hosts, checks each of them, and starts all nodes under systemd.",
        },
        footer = {"  ./holdfast create clinic --dataset tank/holdfast", "  ./holdfast create clinic --alone"})
public final class CreateCommand extends SetupVerb implements TopCommand {

    @Parameters(paramLabel = "NAME", description = "Name of the cluster: lowercase letters, digits and dashes.")
    private String name;

    @Option(names = "--node", paramLabel = "NODE", description = "Name of this host's node. Default: its host name")
    private String node;

    @Option(names = "--nodes", paramLabel = "N", defaultValue = "3", description = "Voters: 3, 5 or 7. Default: ${DEFAULT-VALUE}")
    private int nodes;

    @Option(names = "--alone", description = "Begin with this host alone. Nothing can fail over until 'invite' has added two more.")
    private boolean alone;

    @Mixin
    private ClusterOptions options;

    @Override
    public Integer call() {
        requireFolderOfUnit();
        if (!Set.of(3, 5, 7).contains(nodes)) {
            throw Failure.badInput("--nodes " + nodes + ": must be 3, 5 or 7. More hosts can be invited later. For one host, use --alone");
        }
        if (alone && nodes != 3) {
            throw Failure.badInput("--nodes " + nodes + ": a cluster that begins alone grows to three voters. Leave one option out");
        }
        NodeHere.find().ifPresent(here -> {
            throw Failure.badInput("this host already has node %s of cluster %s. To add a host: ./holdfast invite"
                    .formatted(here.node(), here.cluster().name()));
        });
        Blueprint blueprint =
                new Blueprint(name, Blueprint.of(alone ? 1 : nodes, options.profile).nodes(), options.profile, Optional.ofNullable(options.registryUrl),
                        Optional.ofNullable(options.dataset), true);
        Lobby lobby = lobby();
        try (LocalMachine here = new LocalMachine(screen()::progress)) {
            Creation creation = new Creation(
                    blueprint, Optional.ofNullable(options.domain), Greeting.ofNew(node, address()), here, lobby);
            Systemd.requireUnit();
            WatchdogOffer.ask(screen()::progress).ifPresent(here::useWatchdog);
            String text = lobby.conclude(name, () -> creation.run(timeout()));
            return done(text, Fields.of("name", name).and("nodes", ClusterFile.read(UnitFolder.FOLDER.root()).nodes()));
        } catch (InvalidConfig invalid) {
            throw Failure.badInput(invalid.getMessage());
        }
    }
}
