package dev.holdfast.cluster.security;

import java.io.IOException;
import java.io.StringReader;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.IPAddress;

/** A chain of certificates with the key of its first, that no authority of the cluster has made. */
public record PemIdentity(List<X509Certificate> chain, PrivateKey key) {

    /**
     * For a server, with a new P-256 key.
     *
     * @param hosts DNS names and IP addresses, those of IPv6 with or without brackets
     */
    public static PemIdentity selfSigned(String subject, List<String> hosts, Instant begin, Instant end)
            throws IOException {
        KeyPair pair = Certificates.newPair();
        GeneralName[] names = hosts.stream()
                .map(host -> host.replaceAll("[\\[\\]]", ""))
                .map(host ->
                        new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new);
        JcaX509v3CertificateBuilder builder =
                Certificates.builder(new X500Principal(subject), subject, pair.getPublic(), begin, end);
        builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        return signed(builder, pair);
    }

    /** For either side of a connection whose other side knows the public key. */
    public static PemIdentity selfSigned(String subject, KeyPair pair, Instant begin, Instant end) throws IOException {
        return signed(Certificates.builder(new X500Principal(subject), subject, pair.getPublic(), begin, end), pair);
    }

    private static PemIdentity signed(JcaX509v3CertificateBuilder builder, KeyPair pair) throws IOException {
        return new PemIdentity(Pem.certificates(Certificates.sign(builder, pair.getPrivate())), pair.getPrivate());
    }

    /**
     * The first RSA or EC key without a passphrase, in any form that certbot and openssl write.
     *
     * @throws IOException if the text is damaged
     */
    public static Optional<PrivateKey> keyIn(String text) throws IOException {
        try (PEMParser parser = new PEMParser(new StringReader(text))) {
            for (Object next = parser.readObject(); next != null; next = parser.readObject()) {
                Object found = next instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : next;
                PrivateKey key =
                        found instanceof PrivateKeyInfo info ? new JcaPEMKeyConverter().getPrivateKey(info) : null;
                if (key != null && List.of("RSA", "EC").contains(key.getAlgorithm())) {
                    return Optional.of(key);
                }
            }
            return Optional.empty();
        } catch (IllegalStateException | IllegalArgumentException damaged) {
            throw new IOException("it is damaged", damaged);
        }
    }

    /** Whether the key is that of the first certificate. */
    public boolean isPair() {
        return Certificates.arePair(key, chain.getFirst().getPublicKey());
    }

    /** The key, then the certificates. */
    public String pem() {
        return Pem.encode(Pem.PRIVATE_KEY, key.getEncoded()) + Pem.encode(chain);
    }
}
