package dev.holdfast.messaging.security;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Why a chain of certificates is refused although a trusted authority stands behind it. */
final class Refusals {

    private Refusals() {}

    /** The peer chooses the order of all but the first, and may add others: so each one is judged. */
    static Optional<String> of(List<X509Certificate> chain, AccessList list) {
        X509Certificate first = chain.getFirst();
        return chain.stream()
                .flatMap(each -> of(each, first, list).stream())
                .findFirst()
                .map(reason -> "the certificate of " + nameOf(first) + " " + reason);
    }

    /** As a peer wrote it, without what would break a line of a log. */
    static String nameOf(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName().replaceAll("\\p{Cc}", "?");
    }

    private static Optional<String> of(X509Certificate each, X509Certificate first, AccessList list) {
        String serial = each.getSerialNumber().toString(16);
        if (list.revoked().contains(serial)) {
            return Optional.of("is revoked (serial " + serial + ")");
        }
        return NodeCertificate.of(each).flatMap(named -> {
            if (named.isShutOutBy(list)) {
                return Optional.of("belongs to a host that was shut out");
            }
            boolean signs = each.getBasicConstraints() >= 0;
            return signs && NodeCertificate.of(first).filter(named::maySign).isEmpty()
                    ? Optional.of("is not one that node " + named.node() + " may issue")
                    : Optional.empty();
        });
    }
}
