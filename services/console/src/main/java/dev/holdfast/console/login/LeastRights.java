package dev.holdfast.console.login;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.view.read.ClusterAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** As whom the console itself reads: the auditor if the folder has that login, else whoever commands run as. */
public final class LeastRights {

    private LeastRights() {}

    /** A new access; the caller closes it. */
    public static ClusterAccess open(ClusterConfig config, ClusterFolder folder) {
        return auditor(config, folder, System.getenv())
                .map(auditor -> ClusterAccess.as(config, auditor))
                .orElseGet(() -> ClusterAccess.to(config, folder));
    }

    /** Empty also if the environment names a user. */
    static Optional<Credentials> auditor(ClusterConfig config, ClusterFolder folder, Map<String, String> environment) {
        Path password = folder.secrets().passwordOf(ClusterSecrets.AUDITOR);
        if (!config.secure() || isNamed(environment)) {
            return Optional.empty();
        }
        if (Files.isReadable(password)) {
            return Optional.of(
                    new Credentials.NameAndPassword(ClusterSecrets.AUDITOR, password, authority(config, folder)));
        }
        return Files.isReadable(certificate(folder))
                ? Optional.of(new Credentials.Certificate(certificate(folder), authority(config, folder)))
                : Optional.empty();
    }

    static boolean isNamed(Map<String, String> environment) {
        return environment.containsKey(ClusterAccess.USER_VARIABLE)
                || environment.containsKey(ClusterAccess.PASSWORD_FILE_VARIABLE);
    }

    /** The auditor's key and certificate, in a folder that {@link FileCopier} has filled. */
    static Path certificate(ClusterFolder folder) {
        return folder.secrets().folder().resolve("console-auditor.pem");
    }

    /** The newest file of trusted authorities here. A node keeps its own up to date; that of the cluster may be old. */
    static Path authority(ClusterConfig config, ClusterFolder folder) {
        Path ofCluster = folder.secrets().authority();
        return Stream.concat(
                        Stream.of(ofCluster),
                        config.nodes().stream()
                                .map(node -> folder.node(node).secrets().authority()))
                .filter(Files::isReadable)
                .max(Comparator.comparingLong(LeastRights::version))
                .orElse(ofCluster);
    }

    private static long version(Path authority) {
        try {
            return AccessList.read(AccessList.beside(authority)).version();
        } catch (IOException unreadable) {
            return 0;
        }
    }
}
