package dev.holdfast.cluster.security;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.ClockJump;
import dev.holdfast.messaging.security.NodeCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The certificates that a node makes itself. It needs no other node for that, so it also comes back after years without power. */
public final class OwnCertificates {

    private final ClusterConfig config;
    private final String node;
    private final NodeSecrets secrets;

    public OwnCertificates(ClusterConfig config, String node, NodeSecrets secrets) {
        this.config = config;
        this.node = node;
        this.secrets = secrets;
    }

    /**
     * Renews those that are past half of their time, missing, revoked, or of another authority than the node's issuer.
     *
     * @return whether any was; false also on a node that has no issuer
     */
    public synchronized boolean renewDue(Instant now) throws IOException {
        return renew(secrets.accessList(), now, false);
    }

    /** Brings the node's files up to a newer access list. The list itself comes last, so that a power cut has all done again. */
    public synchronized void apply(AccessList list, Instant clock) throws IOException {
        Path listFile = AccessList.beside(secrets.authority());
        long written = Math.max(secrets.authority().toFile().lastModified(), listFile.toFile().lastModified());
        if (!list.authorities().isEmpty()) {
            AtomicFile.replaceSecret(secrets.authority(), String.join("", list.authorities()));
        }
        // While the clock is behind, connections are judged by the times of these files, which must not go back with it.
        Instant validFrom = secrets.validFrom();
        boolean isBehind = clock.isBefore(validFrom);
        Instant now = isBehind ? Instant.ofEpochMilli(Math.max(written, validFrom.toEpochMilli())).plusSeconds(1) : clock;
        if (isBehind) {
            Files.setLastModifiedTime(secrets.authority(), FileTime.from(now));
        }
        String issuer = list.issuers().get(node);
        if (issuer != null && Authority.among(issuer, secrets.signingKey()).isPresent()) {
            AtomicFile.replaceSecret(secrets.issuer(), issuer);
        }
        renew(list, now, !list.lifetime().equals(secrets.accessList().lifetime()));
        AtomicFile.replaceSecret(listFile, list.json());
        if (isBehind) {
            Files.setLastModifiedTime(listFile, FileTime.from(now));
        }
    }

    synchronized boolean renew(AccessList list, Instant now, boolean all) throws IOException {
        if (!Files.exists(secrets.issuer())) {
            return false;
        }
        X509Certificate own = Authority.certificate(secrets.issuer());
        List<String> due = holders().filter(name -> all || isDue(secrets.identity(name), own, list, now)).toList();
        if (due.isEmpty()) {
            return false;
        }
        Authority issuer = issuer();
        noteJump(now);
        for (String name : due) {
            AtomicFile.replaceSecret(secrets.identity(name), issue(issuer, name, list, now));
        }
        return true;
    }

    /** A new key and certificate of the auditor, PEM; empty while those in that file are good. It writes nothing. */
    public Optional<String> auditorIfDue(Path identity, Instant now) throws IOException {
        AccessList list = secrets.accessList();
        return isDue(identity, Authority.certificate(secrets.issuer()), list, now)
                ? Optional.of(issue(issuer(), ClusterSecrets.AUDITOR, list, now))
                : Optional.empty();
    }

    private Authority issuer() throws IOException {
        return Authority.among(Files.readString(secrets.issuer()), secrets.signingKey())
                .orElseThrow(() -> new IOException(secrets.issuer() + " belongs to a different host than " + secrets.signingKey()));
    }

    private String issue(Authority issuer, String name, AccessList list, Instant now) throws IOException {
        X509Certificate own = Authority.certificate(secrets.issuer());
        String machine = NodeCertificate.of(own).flatMap(NodeCertificate::machine).orElseThrow();
        // Not from now: a node whose clock is ahead would make certificates that nobody takes yet.
        Instant begin = own.getNotBefore().toInstant();
        Instant end = (now.isAfter(begin) ? now : begin).plus(list.lifetime());
        return issuer.issue(Holder.service(config, node, name, machine), begin, end) + issuer.certificatePem();
    }

    private void noteJump(Instant now) throws IOException {
        Instant written = Instant.ofEpochMilli(
                holders().mapToLong(name -> secrets.identity(name).toFile().lastModified()).max().orElseThrow());
        Collection<Instant> ends = secrets.certificates().values();
        if (!ends.isEmpty() && ends.stream().allMatch(now::isAfter) && now.isAfter(written.plus(ClockJump.SHORTEST))) {
            AtomicFile.replaceSecret(ClockJump.beside(secrets.authority()), new ClockJump(written, now).text());
        }
    }

    private Stream<String> holders() {
        return Stream.concat(
                ClusterSecrets.servicesOf(config, node).stream().map(ServiceName::toString),
                Stream.of(NodeSecrets.localUser(config.isVoter(node))));
    }

    private static boolean isDue(Path identity, X509Certificate issuer, AccessList list, Instant now) {
        try {
            List<X509Certificate> chain = Authority.certificates(identity);
            return now.isAfter(chain.getFirst().getNotAfter().toInstant().minus(lifetimeOf(chain, list).dividedBy(2)))
                    || list.revoked().contains(chain.getFirst().getSerialNumber().toString(16))
                    || !chain.getLast().getIssuerX500Principal().equals(issuer.getIssuerX500Principal());
        } catch (IOException unusable) {
            return true;
        }
    }

    /** One that 'security renew' made has the time that was asked for there. */
    private static Duration lifetimeOf(List<X509Certificate> chain, AccessList list) {
        X509Certificate first = chain.getFirst();
        return chain.size() > 1
                ? list.lifetime()
                : Duration.between(first.getNotBefore().toInstant(), first.getNotAfter().toInstant());
    }

    /** When a renewal that has not happened is worth a warning: with a quarter of the time left, or 30 days without an issuer. */
    Instant overdueAt(ServiceName service) throws IOException {
        List<X509Certificate> chain = Authority.certificates(secrets.identity(service));
        return chain.getFirst().getNotAfter().toInstant().minus(
                Files.exists(secrets.issuer()) ? lifetimeOf(chain, secrets.accessList()).dividedBy(4) : Duration.ofDays(30));
    }
}
