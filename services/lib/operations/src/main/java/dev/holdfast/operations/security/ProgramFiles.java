package dev.holdfast.operations.security;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.messaging.security.Program;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** Writes what a program needs to connect: its key and certificate, the authority, and the settings of two kinds of clients. */
@NullMarked
record ProgramFiles(ClusterConfig config, ClusterSecrets secrets) {
    private static final String LIBRDKAFKA = """
            # For kcat and other clients on librdkafka. The paths count from the folder in which the client runs.
            bootstrap.servers=%s
            security.protocol=ssl
            ssl.ca.location=authority.pem
            ssl.certificate.location=%2$s.pem
            ssl.key.location=%2$s.pem
            """;

    private static final String JAVA = """
            # For Java clients. The paths count from the folder in which the client runs.
            bootstrap.servers=%s
            security.protocol=SSL
            ssl.truststore.type=PEM
            ssl.truststore.location=authority.pem
            ssl.keystore.type=PEM
            ssl.keystore.location=%2$s.pem
            isolation.level=read_committed
            """;

    /** Returns the folder. */
    Path write(String name, Program program) {
        Path folder = secrets.folderOfProgram(name);
        try {
            FileTree.createPrivate(folder);
            Duration valid = Duration.between(Instant.now(), Instant.parse(program.expires()));
            secrets.issueUser(config, program.principal(name), folder.resolve(name + ".pem"), valid);
            AtomicFile.replaceSecret(folder.resolve("authority.pem"), Files.readString(secrets.authority()));
            AtomicFile.replaceSecret(folder.resolve(name + ".conf"), LIBRDKAFKA.formatted(config.brokers(), name));
            AtomicFile.replaceSecret(folder.resolve(name + ".properties"), JAVA.formatted(config.brokers(), name));
            return folder;
        } catch (IOException failed) {
            throw Failure.failed(
                    "cannot create the certificate of " + name + ": " + failed.getMessage()
                            + ". Run this on the host with the authority's key",
                    failed);
        }
    }
}
