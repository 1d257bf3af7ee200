package dev.holdfast.cluster.security;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.messaging.security.AccessList;
import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node says of its certificates at {@code GET /access}: one line, fields between tabs.
 *
 * @param version of the access list that it has applied
 * @param end of the certificate that ends first
 * @param overdue when that should have been renewed
 * @param renews whether it does that by itself
 * @param authorityEnd of the newest authority that it trusts
 * @param authorities how many it trusts
 * @param clusterId of the node that said it; empty if it named none, as older releases do
 * @param checksCodes whether its release knows second factors
 */
public record AccessReport(
        long version, Instant end, Instant overdue, boolean renews, Instant authorityEnd, int authorities,
        boolean encryptedCopies, String clusterId, boolean checksCodes) {

    private static final int CLUSTER_FIELD = 7;
    private static final int CODES_FIELD = 8;

    public static AccessReport of(NodeConfig config, NodeSecrets secrets) throws IOException {
        AccessList list = secrets.accessList();
        OwnCertificates own = new OwnCertificates(config.cluster(), config.node(), secrets);
        List<Instant> ends = new ArrayList<>();
        List<Instant> overdue = new ArrayList<>();
        for (ServiceName service : ClusterSecrets.servicesOf(config.cluster(), config.node())) {
            ends.add(Authority.certificate(secrets.identity(service)).getNotAfter().toInstant());
            overdue.add(own.overdueAt(service));
        }
        List<X509Certificate> trusted = Authority.certificates(secrets.authority());
        return new AccessReport(
                list.version(), Collections.min(ends), Collections.min(overdue), Files.exists(secrets.issuer()),
                trusted.getLast().getNotAfter().toInstant(), trusted.size(), list.encryptedCopies(), config.cluster().clusterId(),
                true);
    }

    /** Empty if the line is none. Later releases may add fields. */
    public static Optional<AccessReport> parse(String line) {
        String[] fields = line.strip().split("\t");
        try {
            return Optional.of(new AccessReport(
                    Long.parseLong(fields[0]), Instant.parse(fields[1]), Instant.parse(fields[2]), Boolean.parseBoolean(fields[3]),
                    Instant.parse(fields[4]), Integer.parseInt(fields[5]), Boolean.parseBoolean(fields[6]),
                    fields.length > CLUSTER_FIELD ? fields[CLUSTER_FIELD] : "",
                    fields.length > CODES_FIELD && Boolean.parseBoolean(fields[CODES_FIELD])));
        } catch (NumberFormatException | DateTimeException | IndexOutOfBoundsException foreign) {
            return Optional.empty();
        }
    }

    /** False if it came from a node of another cluster, which may have taken the address. */
    public boolean mayBeOf(String cluster) {
        return clusterId.isEmpty() || clusterId.equals(cluster);
    }

    public String line() {
        return Stream.of(version, end, overdue, renews, authorityEnd, authorities, encryptedCopies, clusterId, checksCodes)
                .map(String::valueOf)
                .collect(Collectors.joining("\t", "", "\n"));
    }
}
