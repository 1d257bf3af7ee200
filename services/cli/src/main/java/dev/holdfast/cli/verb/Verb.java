package dev.holdfast.cli.verb;

import dev.holdfast.cli.terminal.ScreenListener;
import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.RequestRefused;
import dev.holdfast.setup.local.LocalAccess;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** What every command that does something has in common: where its cluster is and where it writes. */
public abstract class Verb implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    private CostCheck costs;

    /** Whether the user said which folder that is. */
    protected final boolean isDataNamed() {
        return root().isDataNamed();
    }

    /** The folder of the cluster, whether there is one or not. On a node's machine that of the unit, unless another is meant. */
    protected final Path data() {
        return isAnywhere() || !UnitFolder.isInUse() ? root().data() : UnitFolder.FOLDER.root();
    }

    protected final ClusterFolder clusterFolder() {
        return new ClusterFolder(data());
    }

    /** The folder for a new cluster: never that of this machine's node, unless it is named. */
    protected final Path newData() {
        return root().data();
    }

    /** The folder that holds the nodes of this machine. */
    protected final ClusterFolder nodesHere() {
        return new ClusterFolder(isAnywhere() || NodeHere.find().isEmpty() ? data() : NodeHere.FOLDERS);
    }

    /** @throws Failure if another folder is named than the one in which the unit looks for nodes */
    protected final void requireFolderOfUnit() {
        if (isDataNamed() && !clusterFolder().equals(UnitFolder.FOLDER)) {
            throw Failure.badInput("--data " + data() + ": systemd runs nodes in " + UnitFolder.FOLDER.root()
                    + ". Leave out --data and HOLDFAST_DATA. To use another disk, mount it there");
        }
    }

    /**
     * The cluster in that folder, all of whose nodes are on this host.
     *
     * @throws dev.holdfast.view.Failure if there is none, or its nodes have machines of their own
     */
    protected final LocalCluster cluster() {
        return LocalCluster.open(data());
    }

    /**
     * What the cluster in that folder is, wherever its nodes are. On a machine that runs a node, and where nobody named a folder,
     * the cluster of that node.
     *
     * @throws dev.holdfast.view.Failure if there is none
     */
    protected final ClusterConfig config() {
        return (isAnywhere() ? Optional.<NodeConfig>empty() : NodeHere.find())
                .map(NodeConfig::cluster)
                .orElseGet(() -> ClusterFile.read(data()));
    }

    protected final boolean isAnywhere() {
        return isDataNamed() || ClusterFile.isIn(root().data());
    }

    /**
     * The way to that cluster's log, wherever its nodes are.
     *
     * @throws dev.holdfast.view.Failure if there is none, or all its nodes are off and it is this host's to know that
     */
    protected final ClusterAccess access() {
        ClusterConfig config = config();
        return switch (config.reach()) {
            case Net net -> accessTo(cluster());
            case Addresses addresses -> {
                NodeHere.requireNotTakenOver(config);
                yield ClusterAccess.to(config, clusterFolder(), caller().environment(), caller().node());
            }
        };
    }

    protected final ClusterAccess accessTo(LocalCluster local) {
        return LocalAccess.to(local, caller().environment(), caller().node());
    }

    /** Whether a person reads the output as it comes. */
    protected final boolean isAtTerminal() {
        return root().format() == OutputFormat.TEXT && caller().hasTerminal().getAsBoolean();
    }

    protected final Caller caller() {
        return root().caller();
    }

    /**
     * As {@link #access}, as the administrator.
     *
     * @throws dev.holdfast.view.Failure also if this folder holds no certificate of the administrator
     */
    protected final ClusterAccess administratorAccess() {
        ClusterConfig config = config();
        if (config.reach() instanceof Net) {
            LocalAccess.requireRunning(cluster());
        }
        return ClusterAccess.asAdministrator(config, clusterFolder());
    }

    /**
     * The journal of that cluster.
     *
     * @throws dev.holdfast.view.Failure as {@link #access}
     */
    public final JournalSource journal() {
        return JournalSource.of(access(), config().name());
    }

    /**
     * The name of one of its nodes.
     *
     * @throws dev.holdfast.view.Failure naming the nodes there are
     */
    protected final String knownNode(String name) {
        return ClusterFile.requireNode(config(), name);
    }

    protected final Screen screen() {
        return new Screen(spec.commandLine().getOut(), spec.commandLine().getErr(), root().format(), costs().fields());
    }

    /** Prints the result of a command that has succeeded, and returns its exit code. */
    protected final int done(String sentence, Fields fields) {
        screen().result(sentence, fields);
        return ExitCode.OK;
    }

    protected final ProgressListener progress() {
        return new ScreenListener(screen());
    }

    /** Runs a use case on the cluster, and returns its exit code. Shows the answer if the cluster refuses it. */
    protected final int operate(Change change, ToIntFunction<OperationContext> useCase) {
        return operate(access(), change, useCase);
    }

    /** The same over that access, which it closes. */
    protected final int operate(ClusterAccess access, Change change, ToIntFunction<OperationContext> useCase) {
        try (access) {
            return useCase.applyAsInt(new OperationContext(change.operator(access), this::access, data(), progress()));
        } catch (RequestRefused refused) {
            return Change.show(screen(), refused.answer());
        }
    }

    /** Asks one thing of the cluster, shows the answer and returns the exit code. */
    protected final int ask(Change change, Function<OperationContext, Operator.Answer> useCase) {
        return operate(change, context -> {
            // Before the screen is made: that takes the cost which the use case has found.
            Operator.Answer answer = useCase.apply(context);
            return Change.show(screen(), answer);
        });
    }

    /** Whatever takes a vote, a replica or room away asks this first. Its result then has the cost as fields. */
    protected final CostCheck costs() {
        if (costs == null) {
            costs = new CostCheck(this::screen);
        }
        return costs;
    }

    protected final CommandSpec spec() {
        return spec;
    }

    protected final Root root() {
        return (Root) spec.root().userObject();
    }
}
