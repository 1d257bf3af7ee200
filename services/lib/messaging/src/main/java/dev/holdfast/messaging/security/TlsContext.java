package dev.holdfast.messaging.security;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * What the PEM files held at one time.
 *
 * @param own private key and certificate; null for a client that has none
 * @param authorities whom it trusts
 * @param vouched chains that were found to lead to one of the authorities
 */
record TlsContext(
        SSLContext context, KeyStore own, KeyStore authorities, NamingTrust trust, AccessList list, Set<List<X509Certificate>> vouched) {

    /** Far above the services and users of a cluster. */
    private static final int MOST_VOUCHED = 1_000;

    /** Broker setting: {@code required}, or {@code none} where clients prove who they are by other means. */
    private static final String CLIENT_AUTH = "ssl.client.auth";

    /** Clients of one service read its files once, and resume each other's sessions: a whole handshake costs far more. */
    private static final Map<Use, Reloaded<TlsContext>> SHARED = new ConcurrentHashMap<>();

    static {
        // Kafka puts a PEM key into a PKCS12 store in memory, without a password. The JDK still derives a key for it in 10,000
        // rounds, three times for each reading, while connections wait. No process of ours writes such a store to a file.
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    }

    private record Use(List<Path> files, boolean betweenPeers, String clientAuth) {}

    /**
     * The same suites, ChaCha20 first. Nodes run without the optimising compiler, which alone uses the processor's AES instructions;
     * without them ChaCha20 is four times as fast. It is also the one that {@link OpenSslProvider} serves.
     */
    static String[] fastestFirst(String[] suites) {
        return Arrays.stream(suites).sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20"))).toArray(String[]::new);
    }

    /** @param betweenPeers whether a server may show the certificate of a client */
    static Reloaded<TlsContext> reloaded(Map<String, ?> settings, boolean betweenPeers) {
        Path authority = Path.of((String) settings.get(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG));
        List<Path> files = new ArrayList<>(List.of(authority, AccessList.beside(authority)));
        if (settings.get(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG) instanceof String identity) {
            files.add(Path.of(identity));
        }
        return SHARED.computeIfAbsent(
                new Use(files, betweenPeers, String.valueOf(settings.get(CLIENT_AUTH))),
                _ -> new Reloaded<>(
                        files, () -> read(settings, AccessList.beside(authority), newestOf(files), betweenPeers), TlsContext::then));
    }

    private static Instant newestOf(List<Path> files) {
        return Instant.ofEpochMilli(files.stream().mapToLong(file -> file.toFile().lastModified()).max().orElseThrow());
    }

    /**
     * Reads the files that the settings name.
     *
     * @throws KafkaException if one of them cannot be used
     */
    private static TlsContext read(Map<String, ?> settings, Path accessList, Instant writtenAt, boolean betweenPeers) {
        try (DefaultSslEngineFactory files = new DefaultSslEngineFactory()) {
            files.configure(settings);
            KeyStore own = files.keystore();
            SSLContext context = SSLContext.getInstance((String) settings.get(SslConfigs.SSL_PROTOCOL_CONFIG));
            AccessList list = AccessList.read(accessList);
            NamingTrust trust = new NamingTrust(files.truststore(), writtenAt, ClockJump.beside(accessList), list, betweenPeers);
            context.init(own == null ? null : keys(own), new TrustManager[] {trust}, null);
            return new TlsContext(context, own, files.truststore(), trust, list, ConcurrentHashMap.newKeySet());
        } catch (GeneralSecurityException | IOException unusable) {
            throw new KafkaException("the certificates cannot be used: " + unusable.getMessage(), unusable);
        }
    }

    /**
     * Keeps the sessions if certificates and refusals are as before, as when a user was added. Without them each new connection
     * costs a whole handshake, and on a busy machine all of those together delay heartbeats.
     */
    TlsContext then(TlsContext next) {
        boolean isSame = list.revoked().equals(next.list.revoked())
                && list.shutOut().equals(next.list.shutOut())
                && certificatesIn(own).equals(certificatesIn(next.own))
                && certificatesIn(authorities).equals(certificatesIn(next.authorities));
        return isSame ? new TlsContext(context, own, authorities, trust, next.list, vouched) : next;
    }

    private static Set<Certificate> certificatesIn(KeyStore store) {
        Set<Certificate> found = new HashSet<>();
        try {
            for (String alias : store == null ? List.<String>of() : Collections.list(store.aliases())) {
                found.addAll(store.isKeyEntry(alias) ? List.of(store.getCertificateChain(alias)) : List.of(store.getCertificate(alias)));
            }
        } catch (KeyStoreException unloaded) {
            throw new KafkaException("the certificates cannot be used: " + unloaded.getMessage(), unloaded);
        }
        return found;
    }

    /**
     * Whether the chain, in its order, leads to an authority that is trusted. Dates do not count. A node has a hundred connections with
     * a dozen chains, and all are asked about at once when a file changes: so each chain is verified once.
     */
    boolean hasAuthorityOf(List<X509Certificate> chain) {
        if (vouched.contains(chain)) {
            return true;
        }
        if (vouched.size() >= MOST_VOUCHED) {
            vouched.clear();
        }
        boolean isTrusted = leadsToAuthority(chain);
        if (isTrusted) {
            vouched.add(List.copyOf(chain));
        }
        return isTrusted;
    }

    private boolean leadsToAuthority(List<X509Certificate> chain) {
        X509Certificate first = chain.getFirst();
        return Arrays.stream(trust.getAcceptedIssuers()).anyMatch(authority -> isSigned(first, authority))
                || chain.size() > 1 && isSigned(first, chain.get(1)) && hasAuthorityOf(chain.subList(1, chain.size()));
    }

    private static boolean isSigned(X509Certificate certificate, X509Certificate by) {
        if (!certificate.getIssuerX500Principal().equals(by.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(by.getPublicKey());
            return true;
        } catch (GeneralSecurityException other) {
            return false;
        }
    }

    private static KeyManager[] keys(KeyStore own) throws GeneralSecurityException {
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        // The key stands in the file unencrypted: whoever may read the file may act as the service.
        factory.init(own, null);
        return factory.getKeyManagers();
    }

    SSLEngine client(String host, int port, String endpointIdentification) {
        SSLEngine engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(endpointIdentification);
        // By default the JDK also makes a P-256 key for each connection, which costs more than the rest of a resumed handshake.
        parameters.setNamedGroups(new String[] {"x25519"});
        engine.setSSLParameters(parameters);
        return engine;
    }

    SSLEngine server(String host, int port, Map<String, ?> settings) {
        SSLEngine engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(false);
        engine.setEnabledCipherSuites(fastestFirst(engine.getEnabledCipherSuites()));
        engine.setNeedClientAuth("required".equals(settings.get(CLIENT_AUTH)));
        return engine;
    }
}
