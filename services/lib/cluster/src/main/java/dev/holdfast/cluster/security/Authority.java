package dev.holdfast.cluster.security;

import dev.holdfast.messaging.security.AccessList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;

/**
 * Signs certificates: the authority of a cluster, whose key stays in one cluster folder, or the issuer of a node, whose key is the
 * one that the node signs its records with.
 */
public final class Authority {

    /** How long a certificate is valid if nothing else is asked for. */
    public static final Duration VALID = AccessList.DEFAULT_LIFETIME;

    private static final Duration OWN_VALID = Duration.ofDays(20 * 365);
    /** Clocks of machines differ: a new certificate is valid on each of them. */
    private static final Duration BEFORE = Duration.ofHours(1);
    private static final String ED25519 = "Ed25519";

    private final PrivateKey key;
    private final X509Certificate certificate;

    private Authority(PrivateKey key, X509Certificate certificate) {
        this.key = key;
        this.certificate = certificate;
    }

    /** A new one, of no file yet. @param subject as in RFC 2253 */
    static Authority create(String subject) throws IOException {
        KeyPair pair = Certificates.newPair();
        X500Principal name = new X500Principal(subject);
        Instant now = Instant.now();
        JcaX509v3CertificateBuilder builder = Certificates.builder(name, subject, pair.getPublic(), now.minus(BEFORE), now.plus(OWN_VALID));
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(1));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
        return new Authority(pair.getPrivate(), Pem.certificates(Certificates.sign(builder, pair.getPrivate())).getFirst());
    }

    /**
     * The one among these certificates that the key belongs to; empty if there is none.
     *
     * @throws IOException if the key's file is missing or holds something else
     */
    public static Optional<Authority> among(String certificates, Path key) throws IOException {
        try {
            byte[] encoded = Pem.decode(Files.readString(key), Pem.PRIVATE_KEY);
            for (X509Certificate each : Pem.certificates(certificates)) {
                PrivateKey read = KeyFactory.getInstance(each.getPublicKey().getAlgorithm())
                        .generatePrivate(new PKCS8EncodedKeySpec(encoded));
                if (Certificates.arePair(read, each.getPublicKey())) {
                    return Optional.of(new Authority(read, each));
                }
            }
            return Optional.empty();
        } catch (GeneralSecurityException | IllegalArgumentException unusable) {
            throw new IOException(key + " contains no valid private key of a certificate authority: " + unusable.getMessage(), unusable);
        }
    }

    /**
     * The first certificate in a PEM file.
     *
     * @throws IOException if there is none
     */
    public static X509Certificate certificate(Path file) throws IOException {
        return certificates(file).getFirst();
    }

    /** All certificates in a PEM file. @throws IOException if there is none */
    public static List<X509Certificate> certificates(Path file) throws IOException {
        try {
            return Pem.certificates(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException unusable) {
            throw new IOException(file + " contains no valid certificate: " + unusable.getMessage(), unusable);
        }
    }

    public String certificatePem() throws IOException {
        return Pem.encode(List.of(certificate));
    }

    String keyPem() {
        return Pem.encode(Pem.PRIVATE_KEY, key.getEncoded());
    }

    /** An authority of the first release does not. */
    boolean allowsIssuers() {
        return certificate.getBasicConstraints() > 0;
    }

    /**
     * The certificate with which a node signs its own, for no host name but its own. It lasts as long as this authority.
     *
     * @param nodeKey Ed25519: X.509, base64
     */
    String issuerFor(Holder holder, String nodeKey) throws IOException {
        try {
            PublicKey open = KeyFactory.getInstance(ED25519)
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(nodeKey.strip())));
            JcaX509v3CertificateBuilder builder = builder(
                    holder, open, certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
            GeneralSubtree[] permitted = {new GeneralSubtree(holder.names().getFirst())};
            builder.addExtension(Extension.nameConstraints, true, new NameConstraints(permitted, null));
            return Certificates.sign(builder, key);
        } catch (GeneralSecurityException impossible) {
            throw Certificates.unable(impossible);
        }
    }

    /** A new key and a certificate for it, as one PEM text. */
    public String issue(Holder holder, Duration valid) throws IOException {
        Instant now = Instant.now();
        Instant end = now.plus(valid);
        return issue(holder, (end.isBefore(now) ? end : now).minus(BEFORE), end);
    }

    public String issue(Holder holder, Instant begin, Instant end) throws IOException {
        KeyPair pair = Certificates.newPair();
        JcaX509v3CertificateBuilder builder = builder(holder, pair.getPublic(), begin, end);
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        KeyPurposeId[] both = {KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth};
        builder.addExtension(
                Extension.extendedKeyUsage, false,
                holder.isServer() ? new ExtendedKeyUsage(both) : new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth));
        return Pem.encode(Pem.PRIVATE_KEY, pair.getPrivate().getEncoded()) + Certificates.sign(builder, key);
    }

    private JcaX509v3CertificateBuilder builder(Holder holder, PublicKey open, Instant begin, Instant end) throws IOException {
        JcaX509v3CertificateBuilder builder = Certificates.builder(certificate.getSubjectX500Principal(), holder.subject(), open, begin, end);
        if (!holder.names().isEmpty()) {
            builder.addExtension(
                    Extension.subjectAlternativeName, false, new GeneralNames(holder.names().toArray(GeneralName[]::new)));
        }
        return builder;
    }
}
