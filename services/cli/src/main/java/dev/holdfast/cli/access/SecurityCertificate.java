package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.operations.security.ClusterCertificates;
import dev.holdfast.view.output.Fields;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a certificate for a user. */
@Command(
        name = "certificate",
        description = {
            "Create a client certificate for the user operator or auditor.",
            "A program uses it on port 19092 of the brokers. It is for programs that cannot use the password. "
                    + "For example, the brokers refuse the SCRAM login of librdkafka before 2.6.1.",
        },
        footer = "  ./holdfast security certificate auditor --file dashboard.pem --days 365")
final class SecurityCertificate extends Verb {

    @Parameters(paramLabel = "USER", description = "operator or auditor.")
    private String user;

    @Option(names = "--file", paramLabel = "FILE", required = true, description = "File for the key and the certificate (PEM).")
    private Path file;

    @Option(
            names = "--days",
            paramLabel = "N",
            defaultValue = "90",
            description = "Days until it expires. 'security revoke' ends it sooner. Default: ${DEFAULT-VALUE}")
    private int days;

    @Override
    public Integer call() {
        new ClusterCertificates(config(), data()).issue(user, file, days);
        ClusterSecrets secrets = clusterFolder().secrets();
        return done(
                "Key and certificate of " + user + " are in " + file + ". The authority to trust is in " + secrets.authority(),
                Fields.of("user", user).and("file", file.toString()).and("authority", secrets.authority().toString())
                        .and("days", days));
    }
}
