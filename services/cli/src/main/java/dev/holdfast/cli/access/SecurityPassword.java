package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.ClusterCertificates;
import dev.holdfast.operations.security.People;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Gives a user another password. */
@Command(
        name = "password",
        description = {
            "Give a user a new random password, without a restart.",
            "The password is written to security/USER.password in this folder and is not shown. "
                    + "Connections that use the old password close within 30 s.",
        },
        footer = "  ./holdfast security password operator")
final class SecurityPassword extends Verb {

    @Parameters(paramLabel = "USER", description = "A person's name, operator or auditor.")
    private String user;

    @Override
    public Integer call() {
        ClusterConfig config = ClusterCertificates.requireSecure(config(), data());
        String name = People.nameOf(user);
        ClusterFolder folder = clusterFolder();
        try (ClusterAccess access = administratorAccess()) {
            new People(new AccessLog(access, folder, config, screen()::progress)).newPassword(name);
        }
        Path file = folder.secrets().passwordOf(name);
        return done(name + " has a new password, in " + file, Fields.of("user", name).and("file", file.toString()));
    }
}
