package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Heap;
import dev.holdfast.cli.verb.SetupVerb;
import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.operations.security.Tightening;
import dev.holdfast.setup.closing.Closing;
import dev.holdfast.setup.closing.ClosingStage;
import dev.holdfast.setup.closing.HostNodes;
import dev.holdfast.setup.closing.MachineNodes;
import dev.holdfast.setup.closing.Nodes;
import dev.holdfast.setup.join.Lobby;
import dev.holdfast.setup.join.LocalMachine;
import dev.holdfast.setup.join.Startup;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Closes a cluster that was made open. */
@Command(
        name = "enable",
        description = {
            "Turn on access control in an existing cluster.",
            "All nodes and guests restart once and keep their data. If the nodes have separate hosts, the command prints a 'join' line to run on "
                    + "each other host. If it is interrupted, run it again.",
            "A cluster that already has access control gets the rules of this release, without a restart.",
        },
        footer = "  ./holdfast security enable")
final class SecurityEnable extends SetupVerb {

    @Option(names = "--heap", paramLabel = "SIZE",
            description = "Single-host cluster only: maximum heap of each node, as for 'up'. Default: 256m")
    private String heap;

    @Override
    public Integer call() {
        ClusterConfig config = config();
        ClusterFolder folder = currentFolder();
        boolean wasOpen = !config.secure() || ClosingStage.of(folder) != ClosingStage.NONE;
        Lobby lobby = lobby();
        String text = lobby.conclude(config.name(), () -> {
            if (wasOpen) {
                close(config, folder, lobby);
                Startup.await(timeout(), _ -> tighten(folder, lobby));
            } else {
                tighten(folder, lobby);
            }
            return "Cluster " + config.name() + " has access control. Next: './holdfast security user add' lets people in by name.";
        });
        return done(text, Fields.of("name", config.name()).and("secure", true).and("wasOpen", wasOpen));
    }

    private void close(ClusterConfig config, ClusterFolder folder, Lobby lobby) {
        if (heap != null && config.reach() instanceof Addresses) {
            throw Failure.badInput("--heap " + heap + ": the nodes run on separate hosts and keep their heap. Leave the option out");
        }
        try (LocalMachine here = new LocalMachine(screen()::progress)) {
            Nodes nodes = switch (config.reach()) {
                case Net _ -> new HostNodes(LocalCluster.open(folder.root(), Heap.options(heap)), lobby::say);
                case Addresses _ -> new MachineNodes(folder, config, address(), here, lobby);
            };
            new Closing(folder, nodes, timeout(), lobby::say).run();
        }
    }

    private void tighten(ClusterFolder folder, Lobby lobby) {
        try (ClusterAccess access = administratorAccess()) {
            if (!new SettingsReader(access).inForce().areRecordsSigned()) {
                throw Failure.failed("access control is only partly enabled. Run './holdfast security enable' again on the host where "
                        + "you started it");
            }
            Tightening.apply(access, folder, config(), lobby::say);
        }
    }
}
