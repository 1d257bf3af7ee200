package dev.holdfast.setup.bringup;

import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.messaging.security.AccessRules;
import dev.holdfast.operations.bringup.Users;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.Attempt;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;

/**
 * Makes the brokers of a cluster with access control judge by the rules of this release, and know its users. Services that
 * wait for it come in by themselves.
 */
final class FirstRights {

    private final ClusterAccess access;
    private final ClusterSecrets secrets;

    FirstRights(ClusterAccess access, ClusterSecrets secrets) {
        this.access = access;
        this.secrets = secrets;
    }

    /** @throws Failure if the brokers do not take them, or a password cannot be read */
    void grant(Consumer<String> progress) {
        try {
            Admin admin = access.admin();
            int rules = AccessRules.apply(admin, Attempt.patiently(() -> AccessLog.inForce(access)));
            List<String> made = makeUsers(admin);
            progress.accept(rules + " access rules in force" + (made.isEmpty() ? "" : ", users " + String.join(", ", made)));
        } catch (ExecutionException failed) {
            throw Failure.failed("cannot create the access rules: " + failed.getCause().getMessage()
                    + ". Run './holdfast up' to continue", failed);
        } catch (IOException unreadable) {
            throw Failure.failed("a password cannot be read: " + unreadable.getMessage(), unreadable);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted while creating access rules. Run './holdfast up' to continue");
        }
    }

    /** A user that is known keeps the password it has, and one that was removed from a running cluster stays so. */
    private List<String> makeUsers(Admin admin) throws ExecutionException, InterruptedException, IOException {
        Set<String> known = Users.known(admin);
        List<String> made = new ArrayList<>();
        for (String user : ClusterSecrets.USERS) {
            if (!known.contains(user) && Files.exists(secrets.passwordOf(user))
                    && AccessLog.inForce(access).version() == 0) {
                Users.set(admin, user, Files.readString(secrets.passwordOf(user)).strip());
                made.add(user);
            }
        }
        return made;
    }
}
