package dev.holdfast.operations.security;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.message.ClusterSettings;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Lets the nodes that are about to vote sign the certificates of a broker. */
@NullMarked
public record VoterCertificates(AccessLog log) {

    /** Returns once every node has its new issuer. It can be repeated. */
    public void issue() {
        new AuthorityRenewal(log).requireKey();
        log.requireEverywhere(log.read());
        ClusterSettings settings = log.settings();
        ClusterConfig grown = log.config().with(settings.nonVoters()).withVoters(settings.nodes(), Map.of());
        Map<String, String> issuers = Attempt.to(
                "make certificates", () -> log.files().issuers(grown, AccessLog.admitted(settings, log.read())));
        log.change("all nodes have the certificates of voters", list -> list.withIssuers(issuers));
        log.requireEverywhere(log.read());
    }
}
