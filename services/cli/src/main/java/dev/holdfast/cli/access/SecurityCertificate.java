package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a certificate for a user. */
@Command(
        name = "certificate",
        description = {
            "Make a certificate by which a program is known as operator or auditor, at port 19092 of the brokers.",
            "For programs that cannot use the password, such as those on librdkafka before 2.6.1, whose SCRAM brokers refuse."
        },
        footerHeading = "%nExample:%n",
        footer = "  ./holdfast security certificate auditor --file dashboard.pem --days 365")
final class SecurityCertificate extends Verb {

    @Parameters(paramLabel = "USER", description = "operator or auditor.")
    private String user;

    @Option(names = "--file", paramLabel = "FILE", required = true, description = "Where key and certificate are written (PEM).")
    private Path file;

    @Option(
            names = "--days",
            paramLabel = "N",
            defaultValue = "90",
            description = "For how many days it is valid. 'security revoke' ends it sooner. Default: ${DEFAULT-VALUE}")
    private int days;

    @Override
    public Integer call() {
        ClusterConfig config = SecurityList.secureConfig(config(), data());
        SecurityPassword.requireUser(user);
        if (Files.exists(file)) {
            throw Failure.badInput("--file " + file + ": is there already; name another, or move it away");
        }
        Duration valid = SecurityRenew.validFor(days);
        ClusterSecrets secrets = new ClusterFolder(data()).secrets();
        try {
            secrets.issueUser(config, user, file, valid);
        } catch (IOException failed) {
            throw Failure.failed("no certificate was made: " + failed.getMessage()
                    + ". It is made in the folder in which the cluster was made", failed);
        }
        screen().result(
                "Key and certificate of " + user + " are in " + file + "; whom to trust is in " + secrets.authority(),
                Fields.of("user", user).and("file", file.toString()).and("authority", secrets.authority().toString())
                        .and("days", days));
        return ExitCode.OK;
    }
}
