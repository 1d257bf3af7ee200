package dev.holdfast.console.login;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.wire.Admission;
import dev.holdfast.cluster.wire.RequestClient;
import dev.holdfast.console.http.StateFolder;
import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.AccessRules;
import dev.holdfast.messaging.security.AccessTopic;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.messaging.security.SecondFactors;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The accounts of a cluster with access control. A broker checks the password, and the access list has the role. */
public final class ClusterAccounts implements Accounts {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterAccounts.class);
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,29}");
    /** Passwords are made by {@link ClusterSecrets#newPassword}. */
    private static final Pattern PASSWORD = Pattern.compile("\\p{Graph}{1,200}");

    private static final int ANSWER_WITHIN_MS = 30_000;
    /** No lease depends on a login, so it waits longer for a busy broker than other clients do. */
    private static final Map<String, Object> PATIENT = Map.of(
            CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, 3_000,
            CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, 12_000,
            CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, 5_000,
            CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, 10_000);

    private static final String SILENT = "The cluster does not answer, so the password cannot be checked.";

    private final Supplier<ClusterConfig> config;
    private final ClusterFolder folder;

    public ClusterAccounts(Supplier<ClusterConfig> config, ClusterFolder folder) {
        this.config = config;
        this.folder = folder;
    }

    @Override
    public Proof prove(String name, String password) {
        if (!isWellFormed(name, password)) {
            return new Proof.Refused();
        }
        try (ClusterAccess access = connect(name, password)) {
            Optional<Proof> byBroker = askBroker(access.cluster(), name, password);
            return byBroker.orElseGet(() -> listOf(access)
                    .map(list -> inList(list, name, Tokens.hash(password)))
                    .orElseGet(Proof.RoleUnknown::new));
        } catch (ExecutionException failed) {
            return meaningOf(failed.getCause());
        } catch (KafkaException | Failure failed) {
            return meaningOf(failed);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return new Proof.NoAnswer(SILENT);
        }
    }

    @Override
    public Admission admit(String name, String password, String code) {
        if (ClusterSecrets.USERS.contains(name) || !isWellFormed(name, password)) {
            return new Admission.NotNeeded();
        }
        try {
            ClusterConfig cluster = config.get();
            return new RequestClient(cluster, typed(cluster, name, password)).logIn(code);
        } catch (KafkaException | Failure failed) {
            LOG.warn("A code could not be checked: {}", failed.toString());
            return new Admission.Unknown("the console cannot reach the cluster");
        }
    }

    private static boolean isWellFormed(String name, String password) {
        return NAME.matcher(name).matches() && PASSWORD.matcher(password).matches();
    }

    /** Any one broker answers this from memory, also without a quorum. Empty if the access list has the rest. */
    private Optional<Proof> askBroker(ClusterConfig cluster, String name, String password)
            throws ExecutionException, InterruptedException {
        Map<String, Object> settings =
                new ClientSettings(cluster.brokersForUsers(), "console", typed(cluster, name, password)).admin("login");
        settings.putAll(PATIENT);
        Admin admin = Admin.create(settings);
        try {
            String found = admin.describeCluster(new DescribeClusterOptions().timeoutMs(ANSWER_WITHIN_MS))
                    .clusterId()
                    .get();
            if (!found.equals(cluster.clusterId())) {
                return Optional.of(new Proof.NoAnswer(
                        "Another cluster answers at these addresses, so the password cannot be checked."));
            }
            if (!ClusterSecrets.USERS.contains(name)) {
                return Optional.empty();
            }
            boolean writes = name.equals(ClusterSecrets.OPERATOR) && AccessRules.mayOperatorWrite(admin);
            return Optional.of(new Proof.Proven(writes ? Role.ADMINISTRATE : Role.LOOK));
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    /** A broker whose certificate is not trusted also fails the authentication, but says nothing about the password. */
    static Proof meaningOf(Throwable failed) {
        if (failed instanceof SaslAuthenticationException) {
            return new Proof.Refused();
        }
        LOG.warn("A password could not be checked: {}", failed.toString());
        return new Proof.NoAnswer(
                failed instanceof SslAuthenticationException
                        ? "The console does not trust the cluster's certificate, so the password cannot be checked."
                        : SILENT);
    }

    static Proof inList(AccessList list, String name, String passwordHash) {
        return Optional.ofNullable(list.people().get(name))
                .filter(person -> person.passwordHash().equals(passwordHash))
                .<Proof>map(
                        person -> new Proof.Proven(person.role(), neededFactor(list.factors(), name, person.role())))
                .orElseGet(Proof.Refused::new);
    }

    private static String neededFactor(SecondFactors factors, String name, Role role) {
        return factors.of(name)
                .map(SecondFactors.Factor::id)
                .orElse(factors.isNeededBy(name, role) ? Proof.Proven.MISSING : "");
    }

    private static Optional<AccessList> listOf(ClusterAccess access) {
        Map<String, Object> settings = new HashMap<>(PATIENT);
        // Closing waits for the fetch that is under way.
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 20);
        try (Consumer<byte[], byte[]> consumer = access.consumer(settings)) {
            return Optional.of(new AccessTopic(consumer).readToEnd()).filter(list -> list.version() > 0);
        } catch (KafkaException noLeader) {
            return Optional.empty();
        }
    }

    @Override
    public Proof proveHash(String name, String passwordHash) {
        if (ClusterSecrets.USERS.contains(name)) {
            return new Proof.Refused();
        }
        try (ClusterAccess access = LeastRights.open(config.get(), folder)) {
            return listOf(access).map(list -> inList(list, name, passwordHash)).orElse(new Proof.NoAnswer(SILENT));
        } catch (KafkaException | Failure failed) {
            return new Proof.NoAnswer(SILENT);
        }
    }

    @Override
    public Optional<String> kept(String name) {
        try {
            return ClusterSecrets.USERS.contains(name)
                    ? Optional.of(StateFolder.text(folder.secrets().passwordOf(name)))
                    : Optional.empty();
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    @Override
    public ClusterAccess connect(String name, String password) {
        ClusterConfig cluster = config.get();
        return ClusterAccess.as(cluster, typed(cluster, name, password));
    }

    private Credentials typed(ClusterConfig cluster, String name, String password) {
        return Credentials.NameAndPassword.typed(name, password, LeastRights.authority(cluster, folder));
    }
}
