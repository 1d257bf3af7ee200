package dev.holdfast.operations.fence;

import dev.holdfast.alerts.ReceiversFile;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.FenceSecrets;
import dev.holdfast.operations.alerts.SecretInstallation;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.util.Set;
import java.util.function.Supplier;

/** Stores the password of a fence device on the nodes of this machine, which are in that folder. */
public record FenceSecretStore(ClusterConfig config, ClusterFolder folder) {

    /** @param secret is asked for only if a node is here */
    public SecretInstallation store(String name, Supplier<String> secret) {
        Set<String> here = ReceiversFile.onThisMachine(config, folder).keySet();
        if (here.isEmpty()) {
            throw Failure.failed(
                    "no node's folder is in " + folder.root() + ". Run the command on the host of each node");
        }
        String value = secret.get();
        FenceSecrets.refusal(value).ifPresent(why -> {
            throw Failure.badInput(why);
        });
        for (String node : here) {
            FenceSecrets secrets = FenceSecrets.of(folder.node(node));
            try {
                secrets.write(name, value);
            } catch (IOException unwritable) {
                throw Failure.failed("cannot write " + secrets.file(name) + ": " + Reason.of(unwritable)
                        + ". Repeat the command as the node's user");
            }
        }
        return SecretInstallation.on(here, config);
    }
}
