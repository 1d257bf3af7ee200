package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.ClusterCertificates;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.read.ClusterAccess;

/** A command by which the administrator changes the access list. */
abstract class AccessVerb extends Verb {

    @Override
    public final Integer call() {
        ClusterConfig config = ClusterCertificates.requireSecure(config(), data());
        try (ClusterAccess access = administratorAccess()) {
            change(new AccessLog(access, clusterFolder(), config, screen()::progress));
        }
        return ExitCode.OK;
    }

    abstract void change(AccessLog log);

    final ClusterSecrets secrets() {
        return clusterFolder().secrets();
    }
}
