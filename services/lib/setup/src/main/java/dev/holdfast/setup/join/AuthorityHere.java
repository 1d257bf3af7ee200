package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.cluster.security.AuthorityFiles;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.Attempt;
import dev.holdfast.operations.security.AuthorityRenewal;
import dev.holdfast.operations.security.ShutOut;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Host;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A new machine's certificates need the authority's key on the inviting machine. */
record AuthorityHere(ClusterFolder folder, ClusterConfig config, Consumer<String> progress) {

    /** Says before the code is printed what it means that the key is elsewhere. */
    void warnIfMissing() {
        use((access, log) -> {
            AccessList list = log.read();
            if (!holdsKey(list)) {
                progress.accept("The authority's key is " + (list.authorityNode().isEmpty() ? "elsewhere" : "on " + list.authorityNode())
                        + ". From here a lost host can be replaced, which makes a new authority. New nodes are invited there.");
            }
        });
    }

    /** @throws Failure that says where the key is, unless it is here */
    void require() {
        use((access, log) -> new AuthorityRenewal(log).requireKey());
    }

    /** Makes a new authority here if the key is on a third machine. If it was on the lost one, 'node replace' does that. */
    void obtainToReplace(String node, Duration within) {
        use((access, log) -> {
            AccessList list = log.read();
            if (holdsKey(list) || list.authorityNode().equals(node)) {
                return;
            }
            // Shutting out cannot be undone, so the log must agree first that the machine can be given up.
            Operator.Answer answer = new Operator(access, Host.userAndName(), "holdfast join", within)
                    .ask(new OperatorCommand.ReplaceNode(node, MachineIdentity.fresh().machineId().toString()));
            if (!answer.accepted()) {
                throw Failure.failed("refused: " + answer.text());
            }
            new ShutOut(log).machineOf(node);
            new AuthorityRenewal(log).renew();
            progress.accept("Computers that are no nodes need the new " + folder.secrets().authority()
                    + ". Then run: ./holdfast security authority retire");
        });
    }

    private boolean holdsKey(AccessList list) {
        return Attempt.to("read the authority's key", () -> new AuthorityFiles(folder.secrets()).holdsKeyOf(list));
    }

    private void use(BiConsumer<ClusterAccess, AccessLog> work) {
        if (config.secure()) {
            try (ClusterAccess access = ClusterAccess.asAdministrator(config, folder)) {
                work.accept(access, new AccessLog(access, folder, config, progress));
            }
        }
    }
}
