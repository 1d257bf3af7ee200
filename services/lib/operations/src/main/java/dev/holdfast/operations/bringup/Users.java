package dev.holdfast.operations.bringup;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/** Whom the brokers know by name and password: SCRAM-SHA-512, so that they keep no password. */
public final class Users {

    private static final int ITERATIONS = 8192;

    private Users() {}

    /** Names of those there are. @throws ExecutionException with Kafka's reason */
    public static Set<String> known(Admin admin) throws ExecutionException, InterruptedException {
        return admin.describeUserScramCredentials().all().get().keySet();
    }

    /** From now on the user has no password. @throws ExecutionException with Kafka's reason */
    public static void remove(Admin admin, String user) throws ExecutionException, InterruptedException {
        if (known(admin).contains(user)) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion(user, ScramMechanism.SCRAM_SHA_512))).all().get();
        }
    }

    /** From now on the user has that password. @throws ExecutionException with Kafka's reason */
    public static void set(Admin admin, String user, String password) throws ExecutionException, InterruptedException {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, ITERATIONS), password)))
                .all()
                .get();
    }
}
