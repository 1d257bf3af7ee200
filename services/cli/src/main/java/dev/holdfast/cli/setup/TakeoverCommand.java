package dev.holdfast.cli.setup;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.operations.takeover.TakeoverOptions;
import dev.holdfast.setup.join.Systemd;
import dev.holdfast.setup.takeover.Takeover;
import dev.holdfast.setup.takeover.TakeoverCheck;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the guests on the last host of a cluster. */
@NullMarked
@Command(
        name = "takeover",
        description = {
            "Run the guests on this host alone, when all other hosts are lost.",
            "This node becomes a new cluster with one voter, and starts each guest from the newest copy that it holds. "
                    + "The other hosts must be off, or guests run twice. If the command is interrupted, run it again.",
        },
        footer = {
            "  ./holdfast takeover --check       show each guest's data, and change nothing",
            "  ./holdfast takeover --why fire",
        })
public final class TakeoverCommand extends ChangingVerb implements TopCommand {

    private static final Duration STARTS_WITHIN = Duration.ofMinutes(5);

    @Option(names = "--check", description = "Only show which data each guest would get, and what is in the way.")
    private boolean check;

    @Option(
            names = "--others-are-off",
            description = "State that all other hosts of the cluster are off. At a terminal, it asks instead.")
    private boolean othersAreOff;

    @Option(
            names = "--except",
            paramLabel = "GUEST",
            split = ",",
            description = "Take this guest over, but leave it stopped.")
    private List<String> except = List.of();

    @Option(
            names = "--set",
            paramLabel = "GUEST.KEY=VALUE",
            description = "Change a key of a guest, for example erp.machine.memory=8GiB.")
    private List<String> assignments = List.of();

    @Override
    public Integer call() {
        requireFolderOfUnit();
        Systemd.requireUnit();
        NodeConfig node = NodeHere.find()
                .orElseThrow(() -> Failure.badInput(
                        "this host has no node in " + UnitFolder.FOLDER.root() + ". Run this on the last host"));
        try {
            return check ? show(takeover(node)) : runLocked(node);
        } catch (IOException failed) {
            throw Failure.failed(failed.getMessage() + ". Mend that, and run 'takeover' again", failed);
        }
    }

    private Takeover takeover(NodeConfig node) throws IOException {
        return new Takeover(UnitFolder.FOLDER, node, new TakeoverOptions(except, assignments), screen()::progress);
    }

    private int show(Takeover takeover) throws IOException {
        if (takeover.isNeedless()) {
            return needless(takeover);
        }
        TakeoverCheck found = takeover.check();
        screen().result(String.join("\n", found.lines()) + "\nNothing was changed.", found.fields());
        return found.isPossible() ? ExitCode.OK : ExitCode.FAILED;
    }

    private int needless(Takeover takeover) {
        String node = takeover.present().node();
        return done(
                "Node " + node
                        + " is the only voter of its cluster, so nothing is left to take over. See './holdfast status'.",
                Fields.of("node", node).and("silent", List.of()));
    }

    /** Two people may have the same idea at the same time. */
    private int runLocked(NodeConfig node) throws IOException {
        try (FileChannel file = FileChannel.open(
                        UnitFolder.FOLDER.node(node.node()).root().resolve("takeover.lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
                FileLock lock = file.tryLock()) {
            if (lock == null) {
                throw Failure.failed("another 'takeover' is running on this host. Wait for its end");
            }
            Takeover takeover = takeover(NodeHere.find().orElse(node));
            return takeover.isNeedless() ? needless(takeover) : run(takeover);
        }
    }

    private int run(Takeover takeover) throws IOException {
        if (takeover.isAnnounced()) {
            screen().progress("going on with the takeover that was interrupted");
        } else {
            TakeoverCheck found = takeover.check();
            found.lines().forEach(screen()::progress);
            found.requirePossible();
            confirm(found);
        }
        takeover.makeCluster(STARTS_WITHIN);
        NodeConfig node = takeover.present();
        Supplier<ClusterAccess> connect = () -> ClusterAccess.asAdministrator(node.cluster(), UnitFolder.FOLDER);
        List<String> silent;
        try (ClusterAccess access = connect.get()) {
            silent = takeover.startGuests(
                    new OperationContext(change.operator(access), connect, UnitFolder.FOLDER.root(), progress()),
                    STARTS_WITHIN);
        }
        takeover.leftBehind().forEach(screen()::progress);
        String result = "Node %s has taken over, and is the only voter of cluster %s. "
                .formatted(node.node(), node.cluster().name());
        String answers = silent.isEmpty()
                ? "Each guest that was started answers."
                : "No answer yet from " + String.join(", ", silent) + ": see './holdfast status'.";
        screen().result(
                        result + answers + "\nNothing can fail over until './holdfast invite' has added two hosts.",
                        Fields.of("node", node.node()).and("silent", silent));
        return silent.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private void confirm(TakeoverCheck found) {
        if (othersAreOff) {
            return;
        }
        String danger = "Silence does not prove that " + found.others()
                + " have no power. If they only cannot be reached, each guest runs twice.";
        if (!Terminal.isPresent()) {
            throw Failure.failed(
                    danger + " If you have seen that they are off, add --others-are-off. Nothing was changed");
        }
        String answer = Objects.requireNonNull(System.console())
                .readLine("%s%nHave you seen that they are off? Type 'off' to go on: ", danger);
        if (answer == null || !answer.strip().equalsIgnoreCase("off")) {
            throw Failure.failed("not confirmed. Nothing was changed");
        }
    }
}
