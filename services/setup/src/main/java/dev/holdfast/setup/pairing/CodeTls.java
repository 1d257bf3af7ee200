package dev.holdfast.setup.pairing;

import dev.holdfast.cluster.security.PemIdentity;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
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
    private static final String PROTOCOL = "TLSv1.3";
    /** The clocks are not compared yet, so dates must not matter (RFC 5280, 4.1.2.5). */
    private static final Instant NO_END = Instant.parse("9999-12-31T23:59:59Z");

    private final SSLContext context;
    private final Side side;

    private CodeTls(JoinCode code, Side side, Side other) {
        this.side = side;
        try {
            context = SSLContext.getInstance(PROTOCOL);
            TrustManager trust = new PinnedKey(publicKey(seed(code, other)).getEncoded());
            context.init(keys(seed(code, side)).getKeyManagers(), new TrustManager[] {trust}, null);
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
        SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket(plain, plain.getInetAddress().getHostAddress(), plain.getPort(), true);
        socket.setUseClientMode(side == Side.CLIENT);
        socket.setNeedClientAuth(true);
        socket.setEnabledProtocols(new String[] {PROTOCOL});
        socket.startHandshake();
        return socket;
    }

    private static byte[] seed(JoinCode code, Side side) throws GeneralSecurityException {
        byte[] purpose = ("holdfast join " + side).getBytes(StandardCharsets.US_ASCII);
        return KDF.getInstance("HKDF-SHA256").deriveData(
                HKDFParameterSpec.ofExtract().addIKM(code.secret()).thenExpand(purpose, Ed25519PrivateKeyParameters.KEY_SIZE));
    }

    private static SubjectPublicKeyInfo publicKey(byte[] seed) throws IOException {
        return SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(new Ed25519PrivateKeyParameters(seed).generatePublicKey());
    }

    private static KeyManagerFactory keys(byte[] seed) throws GeneralSecurityException, IOException {
        PrivateKey key = KeyFactory.getInstance(ALGORITHM).generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed));
        PublicKey open = KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(publicKey(seed).getEncoded()));
        PemIdentity own = PemIdentity.selfSigned("CN=holdfast join", new KeyPair(open, key), Instant.EPOCH, NO_END);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("own", key, new char[0], own.chain().toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        return keys;
    }

    private record PinnedKey(byte[] expected) implements X509TrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            if (!MessageDigest.isEqual(expected, chain[0].getPublicKey().getEncoded())) {
                throw new CertificateException("the other side has another code");
            }
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
