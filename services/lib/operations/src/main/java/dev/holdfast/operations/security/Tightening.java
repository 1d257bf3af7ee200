package dev.holdfast.operations.security;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.AccessReport;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.AccessRules;
import dev.holdfast.view.read.AccessReports;
import dev.holdfast.view.read.ClusterAccess;
import java.util.function.Consumer;

/** Gives a cluster that the first release made with access control what a new one has, as far as no outside client notices. */
public final class Tightening {

    private Tightening() {}

    /**
     * @param access as the administrator
     * @throws Failure if a node is off or runs the first release
     */
    public static void apply(ClusterAccess access, ClusterFolder folder, ClusterConfig config, Consumer<String> progress) {
        AccessLog log = new AccessLog(access, folder, config, progress);
        AccessList list = AccessLog.inForce(access);
        progress.accept(Attempt.to("make the access rules", () -> AccessRules.apply(access.admin(), list)) + " access rules in force");
        AccessList present = log.read();
        if (!present.encryptedCopies()) {
            log.requireEverywhere(present);
            log.change("copies travel over TLS", AccessList::withEncryptedCopies);
        }
        if (!AccessReports.of(config, config.nodes()).values().stream().allMatch(AccessReport::renews)) {
            progress.accept("Nodes renew their own certificates after './holdfast security authority renew'");
        }
    }
}
