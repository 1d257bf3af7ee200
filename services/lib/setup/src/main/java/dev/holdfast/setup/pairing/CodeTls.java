package dev.holdfast.setup.pairing;

import dev.holdfast.cluster.security.PinnedTls;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.net.ssl.SSLSocket;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;

/**
 * Mutual TLS 1.3 from a code. HKDF turns the code into one Ed25519 key for each side, and each side accepts only the other's public
 * key. The code itself never travels. A stranger can see the server's public key and test guesses against it: hence the code's length.
 */
final class CodeTls {

    private enum Side { SERVER, CLIENT }

    private static final String ALGORITHM = "Ed25519";

    private final PinnedTls tls;
    private final Side side;

    private CodeTls(JoinCode code, Side side, Side other) {
        this.side = side;
        try {
            tls = new PinnedTls(keys(seed(code, side)), PinnedTls.pin(keys(seed(code, other)).getPublic())::equals);
        } catch (GeneralSecurityException | IOException missing) {
            throw Failure.failed("this Java runtime has no TLS 1.3 with Ed25519: " + missing.getMessage(), missing);
        }
    }

    static CodeTls server(JoinCode code) {
        return new CodeTls(code, Side.SERVER, Side.CLIENT);
    }

    static CodeTls client(JoinCode code) {
        return new CodeTls(code, Side.CLIENT, Side.SERVER);
    }

    /** @throws SSLException if the other side has another code */
    SSLSocket handshake(Socket plain) throws IOException {
        return tls.handshake(plain, side == Side.CLIENT);
    }

    private static byte[] seed(JoinCode code, Side side) throws GeneralSecurityException {
        byte[] purpose = ("holdfast join " + side).getBytes(StandardCharsets.US_ASCII);
        return KDF.getInstance("HKDF-SHA256").deriveData(
                HKDFParameterSpec.ofExtract().addIKM(code.secret()).thenExpand(purpose, Ed25519PrivateKeyParameters.KEY_SIZE));
    }

    private static SubjectPublicKeyInfo publicKey(byte[] seed) throws IOException {
        return SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(new Ed25519PrivateKeyParameters(seed).generatePublicKey());
    }

    private static KeyPair keys(byte[] seed) throws GeneralSecurityException, IOException {
        PrivateKey key = KeyFactory.getInstance(ALGORITHM).generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed));
        PublicKey open = KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(publicKey(seed).getEncoded()));
        return new KeyPair(open, key);
    }
}
