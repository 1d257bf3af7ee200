package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Certificates and passwords of a cluster with access control. */
@Command(
        name = "security",
        description = {
            "Turn access control on, and manage people, certificates and passwords.",
            "Commands log in to the brokers as 'operator', with the password in security/operator.password next to cluster.yaml. "
                    + "Set HOLDFAST_USER and HOLDFAST_PASSWORD_FILE to use another user and file.",
        },
        footer = {
            "  ./holdfast security enable",
            "  ./holdfast security user add nightshift --role operate",
        },
        subcommands = {SecurityEnable.class, SecurityList.class, SecurityRenew.class, SecurityPassword.class, SecurityCertificate.class,
            SecurityUser.class, SecurityFactor.class, SecurityRevoke.class, SecurityAuthority.class, SecurityLifetime.class,
            SecurityGroups.class})
public final class SecurityCommand extends Group implements TopCommand {}
