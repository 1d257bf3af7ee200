package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.ShutOut;
import dev.holdfast.setup.local.Membership;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes a node that does not vote. */
@Command(
        name = "remove",
        description = {
            "Remove a non-voting node permanently.",
            "The node must be stopped or fenced. It must not hold the only replica or the newest data of any guest.",
            "The cluster no longer uses its replicas. Its folder is moved aside. Its name cannot be used again.",
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast node remove d")
final class NodeRemove extends Verb {

    @Parameters(paramLabel = "NODE", description = "The node. It must not be a voter.")
    private String node;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        ClusterConfig config = config();
        if (config.isVoter(node)) {
            throw Failure.badInput(node + " is a voter, and voters cannot be removed. If its machine "
                    + "is lost, replace it: './holdfast node replace " + node + "'");
        }
        knownNode(node);
        Membership membership = new Membership(data(), config);
        membership.checkRemoving(node);
        try (ClusterAccess access = access()) {
            ClusterSettings present = new SettingsReader(access).inForce();
            Operator.Answer answer = null;
            if (present.nonVoter(node).isPresent()) {
                costs().warn(access, Plan.remove(node));
                answer = change.operator(access).change(present.next(
                        present.nonVoters().stream().filter(other -> !other.name().equals(node)).toList(),
                        change.who(), change.why()));
                if (!answer.accepted()) {
                    return Change.show(screen(), answer);
                }
                screen().progress(answer.text());
            }
            if (config.secure()) {
                shutOut(config);
            }
            Optional<Path> aside = membership.forget(node);
            screen().result(
                    node + " is removed." + aside.map(path -> " Its folder was moved to " + path + ".").orElse(""),
                    Fields.of("node", node)
                            .and("accepted", true)
                            .and("answer", answer == null ? "the log knew it no more" : answer.text())
                            .and("aside", aside.map(Path::toString).orElse(null)));
            return ExitCode.OK;
        }
    }

    /** An operator may remove a node, but only the administrator changes the access list. */
    private void shutOut(ClusterConfig config) {
        ClusterFolder folder = new ClusterFolder(data());
        if (!ClusterAccess.mayAdminister(config, folder)) {
            screen().progress("Its certificates stay valid until the administrator runs: ./holdfast security revoke --node " + node);
            return;
        }
        try (ClusterAccess access = administratorAccess()) {
            new ShutOut(new AccessLog(access, folder, config, screen()::progress)).machineOf(node);
        }
    }
}
