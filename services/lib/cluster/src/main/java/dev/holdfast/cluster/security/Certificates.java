package dev.holdfast.cluster.security;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Makes keys, and builds and signs certificates with Bouncy Castle. */
final class Certificates {

    private static final int SERIAL_BITS = 120;

    private Certificates() {}

    static KeyPair newPair() throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw unable(impossible);
        }
    }

    /** @param subject as in RFC 2253 */
    static JcaX509v3CertificateBuilder builder(
            X500Principal issuer, String subject, PublicKey open, Instant begin, Instant end) {
        BigInteger serial = new BigInteger(SERIAL_BITS, new SecureRandom());
        return new JcaX509v3CertificateBuilder(
                issuer, serial, Date.from(begin), Date.from(end), new X500Principal(subject), open);
    }

    /** The certificate as PEM. */
    static String sign(JcaX509v3CertificateBuilder builder, PrivateKey by) throws IOException {
        try {
            byte[] encoded = builder.build(new JcaContentSignerBuilder(algorithmOf(by)).build(by))
                    .getEncoded();
            return Pem.encode(Pem.CERTIFICATE, encoded);
        } catch (OperatorCreationException impossible) {
            throw unable(impossible);
        }
    }

    static boolean arePair(PrivateKey secret, PublicKey open) {
        try {
            Signature signature = Signature.getInstance(algorithmOf(secret));
            signature.initSign(secret);
            byte[] signed = signature.sign();
            signature.initVerify(open);
            return signature.verify(signed);
        } catch (GeneralSecurityException otherKind) {
            return false;
        }
    }

    private static String algorithmOf(PrivateKey key) {
        return switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> "Ed25519";
        };
    }

    static IOException unable(Exception impossible) {
        return new IOException("this JDK cannot create certificates: " + impossible.getMessage(), impossible);
    }
}
