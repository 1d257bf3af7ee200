package dev.holdfast.operations.security;

import dev.holdfast.cluster.security.Authority;
import dev.holdfast.cluster.security.AuthorityFiles;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.view.Failure;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Replaces the authority of a running cluster, without the old one's key: all nodes trust the new one, then all use it, then none
 * trusts the old one. Each step begins only when every node has done the one before, and may be repeated.
 */
public final class AuthorityRenewal {

    private final AccessLog log;
    private final AuthorityFiles files;

    public AuthorityRenewal(AccessLog log) {
        this.log = log;
        this.files = log.files();
    }

    /** The first two steps. The new key stays in this cluster folder. */
    public void renew() {
        AccessList present = log.read();
        log.requireEverywhere(present);
        if (AuthorityFiles.isInUse(present) || !holdsKey(present)) {
            String made = Attempt.to("make an authority", () -> files.prepare(log.config(), present.version() + 1));
            log.change("a new authority is trusted", list -> list.withAuthorities(
                    Stream.concat(list.authorities().stream(), Stream.of(made)).toList(), log.nodeHere()));
            log.requireEverywhere(log.read());
        }
        Map<String, String> issuers = Attempt.to("make certificates", () -> {
            files.secrets().issueAdministrator(log.config(), Authority.VALID);
            return files.issuers(log.config(), AccessLog.admitted(log.settings(), present));
        });
        log.change("nodes use the new authority", list -> list.withIssuers(issuers));
    }

    /** The last step. @return false if there is no old authority */
    public boolean retire() {
        AccessList present = log.read();
        if (present.authorities().size() == 1) {
            return false;
        }
        if (!AuthorityFiles.isInUse(present)) {
            throw Failure.failed("the nodes do not use the new authority yet. Run './holdfast security authority renew' first");
        }
        log.requireEverywhere(present);
        log.change("the old authority is retired",
                list -> list.withAuthorities(List.of(present.authorities().getLast()), list.authorityNode()));
        return true;
    }

    /** @throws Failure if no certificate for a new machine can be made in this folder */
    public void requireKey() {
        if (AccessLog.inForce(log.access()).version() == 0) {
            // Its authority is the one that it was made with, and whoever asks may not be allowed to write a first list.
            return;
        }
        AccessList list = log.read();
        if (!holdsKey(list)) {
            throw Failure.failed("the key of the cluster's authority is not in " + files.secrets().folder() + ". Run this command "
                    + (list.authorityNode().isEmpty() ? "in the folder that holds it" : "on node " + list.authorityNode())
                    + ". If that key is lost, './holdfast security authority renew' makes a new one here");
        }
    }

    private boolean holdsKey(AccessList list) {
        return Attempt.to("read the authority's key", () -> files.holdsKeyOf(list));
    }
}
