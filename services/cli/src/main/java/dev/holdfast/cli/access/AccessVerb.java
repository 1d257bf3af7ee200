package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.messaging.security.SecondFactors;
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

    final void sayIfFactorIsMissing(AccessLog log, String name, Role role) {
        SecondFactors factors = log.read().factors();
        if (factors.isNeededBy(name, role) && factors.of(name).isEmpty()) {
            screen().progress(name + " can change nothing without a second factor: ./holdfast security user factor " + name);
        }
    }

    final ClusterSecrets secrets() {
        return clusterFolder().secrets();
    }
}
