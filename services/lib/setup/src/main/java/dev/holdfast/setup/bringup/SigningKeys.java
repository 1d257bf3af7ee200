package dev.holdfast.setup.bringup;

import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;

/** Public keys of nodes, as the settings name them. */
public final class SigningKeys {

    private SigningKeys() {}

    /**
     * Makes a new one for a machine whose folder will be made next.
     *
     * @throws Failure if it cannot be written
     */
    public static String renewed(ClusterSecrets secrets, String node) {
        try {
            secrets.makeSigningKey(node);
        } catch (IOException failed) {
            throw Failure.failed("the key of " + node + " cannot be created in " + secrets.folder() + ": " + failed.getMessage(),
                    failed);
        }
        return of(secrets, node);
    }

    /** @throws Failure if the folder of the cluster does not hold that node's */
    public static String of(ClusterSecrets secrets, String node) {
        try {
            return Files.readString(secrets.signingKeyOf(node)).strip();
        } catch (IOException missing) {
            throw Failure.failed("the public key of " + node + " cannot be read from " + secrets.signingKeyOf(node)
                    + ". Run this in the folder where the cluster was created", missing);
        }
    }
}
