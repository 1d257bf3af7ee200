package dev.holdfast.setup.closing;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.core.decide.membership.Departure;
import dev.holdfast.core.decide.membership.SettingsRule;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.plan.PlannedWork;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.setup.bringup.SigningKeys;
import dev.holdfast.setup.join.FileBundle;
import dev.holdfast.setup.join.Startup;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.CostFacts;
import dev.holdfast.view.cost.Costs;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Host;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.SettingsReader;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Closes an open cluster. All nodes restart together: a broker with TLS and one without cannot talk on the same port. Everything
 * else is done before the guests stop, or after they are back.
 */
public final class Closing {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

    private final ClusterFolder folder;
    private final Nodes nodes;
    private final Duration within;
    private final Consumer<String> progress;

    /** @param within how long each wait for the cluster may take */
    public Closing(ClusterFolder folder, Nodes nodes, Duration within, Consumer<String> progress) {
        this.folder = folder;
        this.nodes = nodes;
        this.within = within;
        this.progress = progress;
    }

    /** Begins, or goes on where an earlier run ended. */
    public void run() {
        ClosingStage stage = ClosingStage.of(folder);
        if (stage == ClosingStage.NONE && Files.exists(folder.secrets().folder())) {
            throw Failure.badInput(folder.secrets().folder() + " is there, although the cluster is open. Move it away first");
        }
        try {
            if (stage != ClosingStage.RESTARTED) {
                restartWithKeys(stage);
            }
            Startup.await(within, left -> nodes.await(config(true), left));
            Startup.await(within, _ -> requireSignatures());
            ClosingStage.NONE.record(folder);
        } catch (IOException | UncheckedIOException | Failure failed) {
            if (failed instanceof Failure early && ClosingStage.of(folder) == ClosingStage.NONE) {
                throw early;
            }
            throw Failure.failed(failed.getMessage() + "\nClosing is not complete, and guests may be stopped. Run "
                    + "'./holdfast security enable' again: it goes on from here", failed);
        }
    }

    private void restartWithKeys(ClosingStage stage) throws IOException {
        ClusterConfig secured = config(true);
        nodes.gather();
        if (runsOpen(secured)) {
            try (ClusterAccess access = ClusterAccess.to(config(false), folder)) {
                PlannedWork.requireArmed(state(access));
            }
        }
        if (stage != ClosingStage.AUTHORITY_MADE) {
            makeAuthority(secured);
        }
        nodes.equip(secured);
        FileBundle.sync(folder.secrets().folder());
        progress.accept("Every node has its keys. Stopping guests and nodes.");
        if (runsOpen(secured)) {
            stopGuestsInPlace();
        }
        nodes.restart(secured);
        ConfigFile.write(folder.clusterYaml(), secured);
        ClosingStage.RESTARTED.record(folder);
        progress.accept("The nodes are starting with access control.");
    }

    private boolean runsOpen(ClusterConfig secured) {
        return nodes.runningOpen().stream().filter(secured::isVoter).count() > secured.voters().size() / 2;
    }

    private void makeAuthority(ClusterConfig secured) throws IOException {
        ClusterSecrets secrets = folder.secrets();
        ClosingStage.BEGUN.record(folder);
        FileBundle.delete(secrets.folder());
        secrets.create(secured);
        // Root on a voter needs no shared password.
        if (folder.equals(UnitFolder.FOLDER) && NodeHere.find().filter(NodeConfig::isVoter).isPresent()) {
            for (String user : ClusterSecrets.USERS) {
                Files.deleteIfExists(secrets.passwordOf(user));
            }
        }
        FileBundle.sync(secrets.folder());
        ClosingStage.AUTHORITY_MADE.record(folder);
    }

    /** Without this, the guests of the node that stops first could start elsewhere from an older copy. */
    private void stopGuestsInPlace() {
        try (ClusterAccess access = ClusterAccess.to(config(false), folder)) {
            ClusterState state = state(access);
            if (!config(false).nodes().containsAll(state.settings().nodes())) {
                throw Failure.failed("%s lacks some of the nodes %s. Copy nonVoters into it from a node's node.yaml"
                        .formatted(folder.clusterYaml(), state.settings().nodes()));
            }
            Operator operator = new Operator(access, Host.userAndName(), "security enable", within);
            List<String> live = state.settings().nodes().stream()
                    .filter(node -> state.node(node).isLive())
                    .sorted(Comparator.comparing(node -> Departure.holding(state, node).size()))
                    .toList();
            List<String> restarting = Cost.names(Costs.of(CostFacts.of(state), Plan.stopWithGuests(live)).ends());
            if (!restarting.isEmpty()) {
                progress.accept("These guests stop now, and start again where they are: " + Cost.some(restarting) + ".");
            }
            live.forEach(node -> require(operator.ask(new OperatorCommand.ShutdownNode(node, ShutdownPolicy.FREEZE, true))));
            if (!Waiting.until(() -> holdNoGuests(state(access), live), within.plus(GuestSpec.LONGEST_STOP_GRACE), BETWEEN_LOOKS)) {
                throw Failure.failed("some guests do not stop. './holdfast status' says why");
            }
        }
    }

    private static boolean holdNoGuests(ClusterState state, List<String> nodes) {
        return nodes.stream().allMatch(node -> Departure.holding(state, node).isEmpty());
    }

    /** Every node signs by now, so no heartbeat is refused. */
    private void requireSignatures() {
        try (ClusterAccess access = ClusterAccess.asAdministrator(config(true), folder)) {
            ClusterSettings present = new SettingsReader(access).inForce();
            if (!present.areRecordsSigned()) {
                Map<String, String> keys = config(true).nodes().stream()
                        .collect(Collectors.toMap(node -> node, node -> SigningKeys.of(folder.secrets(), node)));
                ClusterSettings signed = SettingsRule.firstSigned(present, keys, Host.userAndName());
                require(new Operator(access, signed.who(), signed.why(), within).change(signed));
            }
            progress.accept("Heartbeats and reports count only with their node's signature from now on.");
        }
    }

    /** Read anew: a cluster of one host may get another network when it starts. */
    private ClusterConfig config(boolean secure) {
        return ClusterFile.read(folder.root()).secured(secure);
    }

    private static ClusterState state(ClusterAccess access) {
        return new StateReader(access).read().map(PresentState::state).filter(state -> state.settings() != null)
                .orElseThrow(() -> Failure.noAnswer("the cluster has decided nothing yet. Run './holdfast up' first"));
    }

    private static void require(Operator.Answer answer) {
        if (!answer.accepted()) {
            throw Failure.failed("refused: " + answer.text());
        }
    }
}
