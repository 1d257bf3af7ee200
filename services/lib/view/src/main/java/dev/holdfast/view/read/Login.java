package dev.holdfast.view.read;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.names.HostsFile;
import dev.holdfast.cluster.security.Authority;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** As whom the command line asks the brokers of a cluster with access control. */
final class Login {

    /** Environment: the user's name. Default: operator. */
    static final String USER = "HOLDFAST_USER";

    /** Environment: file that holds nothing but the password. Default: security/USER.password beside cluster.yaml. */
    static final String PASSWORD_FILE = "HOLDFAST_PASSWORD_FILE";

    private Login() {}

    /**
     * The user that the environment names; else the operator, if that password is here and the operator is not
     * closed; else whoever a certificate here names.
     *
     * @throws Failure if nothing of that is there
     */
    static Credentials of(ClusterConfig config, ClusterFolder folder, Map<String, String> environment) {
        Optional<Credentials.Certificate> node = ofNode(config, folder, config.nodes());
        boolean hasPassword = environment.containsKey(USER) || environment.containsKey(PASSWORD_FILE)
                || Files.exists(folder.secrets().passwordOf(ClusterSecrets.OPERATOR))
                        && !(mayAdminister(config, folder) && isOperatorClosed(folder, node));
        if (!hasPassword && mayAdminister(config, folder)) {
            return administrator(config, folder);
        }
        if (!hasPassword && node.isPresent()) {
            return node.get();
        }
        Credentials.NameAndPassword user = user(folder.secrets(), environment);
        // The node keeps its own list of authorities up to date.
        return node.map(own -> new Credentials.NameAndPassword(user.user(), user.passwordFile(), own.authority())).orElse(user);
    }

    /** By the list of this machine's node, else by that of the folder. */
    private static boolean isOperatorClosed(ClusterFolder folder, Optional<Credentials.Certificate> node) {
        Path authority = node.map(Credentials.Certificate::authority).orElse(folder.secrets().authority());
        try {
            return AccessList.read(AccessList.beside(authority)).factors().required();
        } catch (IOException unreadable) {
            throw Failure.badInput(unreadable.getMessage());
        }
    }

    /** Of the one node that runs in this cluster folder, or of the only one there. Folders that 'init' left may be old copies. */
    private static Optional<Credentials.Certificate> ofNode(ClusterConfig config, ClusterFolder folder, List<String> among) {
        List<String> here = config.nodes().stream().filter(node -> Files.exists(folder.node(node).nodeYaml())).toList();
        List<String> started =
                here.stream().filter(node -> Files.exists(folder.node(node).run().resolve(HostsFile.NAME))).toList();
        List<String> own = started.isEmpty() && folder.secrets().administrator().isEmpty() ? here : started;
        return config.reach() instanceof Addresses && own.size() == 1 && among.containsAll(own)
                ? folder.node(own.getFirst()).secrets().localLogin(config.isVoter(own.getFirst()))
                : Optional.empty();
    }

    static boolean mayAdminister(ClusterConfig config, ClusterFolder folder) {
        return folder.secrets().administrator().isPresent() || ofNode(config, folder, config.voters()).isPresent();
    }

    /** @throws Failure if there is no certificate of the administrator, or it has expired */
    static Credentials administrator(ClusterConfig config, ClusterFolder folder) {
        Optional<Credentials.Certificate> node = ofNode(config, folder, config.voters());
        return node.isPresent() ? node.get() : administrator(folder.secrets());
    }

    /** @throws Failure if the password is not there */
    private static Credentials.NameAndPassword user(ClusterSecrets secrets, Map<String, String> environment) {
        String user = environment.getOrDefault(USER, ClusterSecrets.OPERATOR).toLowerCase(Locale.ROOT);
        if (!user.matches("[a-z][a-z0-9-]*")) {
            throw Failure.badInput(USER + " '" + user + "': must contain only lower-case letters, digits and dashes, and "
                    + "start with a letter");
        }
        Path password = environment.containsKey(PASSWORD_FILE)
                ? Path.of(environment.get(PASSWORD_FILE))
                : secrets.passwordOf(user);
        if (!Files.isReadable(password)) {
            throw Failure.badInput("cannot read the password of " + user + " from " + password
                    + ". This cluster requires a login. Copy that file from the host where the cluster was created, or "
                    + "set your password file in " + PASSWORD_FILE
                    + " and your user name in " + USER);
        }
        requireAuthority(secrets);
        return new Credentials.NameAndPassword(user, password, secrets.authority());
    }

    /** @throws Failure if there is none, or it has expired */
    private static Credentials administrator(ClusterSecrets secrets) {
        Credentials found = secrets.administrator().orElseThrow(() -> Failure.badInput(
                "only the administrator may do this, but " + secrets.folder()
                        + " has no administrator certificate. Run the command as root on a voter, or in the folder where the "
                        + "cluster was created"));
        requireAuthority(secrets);
        if (found instanceof Credentials.Certificate certificate) {
            requireValid(certificate.identity());
        }
        return found;
    }

    private static void requireAuthority(ClusterSecrets secrets) {
        if (!Files.isReadable(secrets.authority())) {
            throw Failure.badInput(secrets.authority() + " cannot be read. It is needed to verify the brokers. Copy it from "
                    + "the host where the cluster was created");
        }
    }

    private static void requireValid(Path identity) {
        try {
            X509Certificate certificate = Authority.certificate(identity);
            Instant end = certificate.getNotAfter().toInstant();
            if (end.isBefore(Instant.now())) {
                throw Failure.badInput("the certificate of " + certificate.getSubjectX500Principal().getName()
                        + " expired at " + end + ", and the clock of this host shows "
                        + Instant.now().truncatedTo(ChronoUnit.SECONDS)
                        + ". If the clock is right, run './holdfast security renew'. If not, set the clock");
            }
        } catch (IOException unusable) {
            throw Failure.badInput(unusable.getMessage());
        }
    }
}
