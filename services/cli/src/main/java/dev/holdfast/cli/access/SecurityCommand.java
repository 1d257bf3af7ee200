package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Certificates and passwords of a cluster with access control. */
@Command(
        name = "security",
        description = {
            "Turn access control on, and manage people, certificates and passwords.",
            "Commands ask its brokers as 'operator', with the password in security/operator.password beside cluster.yaml; "
                    + "HOLDFAST_USER and HOLDFAST_PASSWORD_FILE name another user and file."
        },
        subcommands = {SecurityEnable.class, SecurityList.class, SecurityRenew.class, SecurityPassword.class, SecurityCertificate.class,
            SecurityUser.class, SecurityRevoke.class, SecurityAuthority.class, SecurityLifetime.class})
public final class SecurityCommand extends Group implements TopCommand {}
