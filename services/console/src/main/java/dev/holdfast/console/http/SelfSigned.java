package dev.holdfast.console.http;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate for those who have none. It is kept, so that people compare its fingerprint only once. */
public final class SelfSigned {

    private static final String FILE = "self-signed.pem";
    private static final Duration VALID = Duration.ofDays(10 * 365);
    private static final int SERIAL_BITS = 120;

    private SelfSigned() {}

    /** The one in the folder. If there is none, it is made for these names. */
    public static ServerCertificate keptIn(StateFolder state, List<String> names) {
        Path file = state.keep(FILE, () -> make(names));
        return new ServerCertificate(file, file);
    }

    /** Key and certificate, PEM. */
    private static String make(List<String> names) {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter pem = new JcaPEMWriter(text)) {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair pair = generator.generateKeyPair();
            X500Principal subject = new X500Principal("CN=Holdfast console");
            Instant start = Instant.now().minus(Duration.ofDays(1));
            GeneralName[] alternatives = Stream.concat(names.stream(), Stream.of("127.0.0.1"))
                    .distinct()
                    .map(SelfSigned::generalName)
                    .toArray(GeneralName[]::new);
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                            subject,
                            new BigInteger(SERIAL_BITS, new SecureRandom()),
                            Date.from(start),
                            Date.from(start.plus(VALID)),
                            subject,
                            pair.getPublic())
                    .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives))
                    .addExtension(
                            Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
            pem.writeObject(new JcaPKCS8Generator(pair.getPrivate(), null));
            pem.writeObject(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate())));
        } catch (IOException | GeneralSecurityException | OperatorCreationException impossible) {
            throw new IllegalStateException("every JDK can sign with P-256", impossible);
        }
        return text.toString();
    }

    private static GeneralName generalName(String name) {
        return Endpoint.literal(name)
                .map(address -> new GeneralName(GeneralName.iPAddress, address.getHostAddress()))
                .orElseGet(() -> new GeneralName(GeneralName.dNSName, name));
    }
}
