package dev.holdfast.console.http;

import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/** A chain of certificates with the key of its first, read from PEM files as certbot and openssl write them. */
record PemIdentity(List<X509Certificate> chain, PrivateKey key) {

    /** The kinds of keys that browsers know. */
    private static final Map<String, String> SIGNATURES = Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

    /** @throws Failure naming the file that is wrong */
    static PemIdentity read(Path certificateFile, Path keyFile) {
        PemIdentity identity = new PemIdentity(chain(certificateFile), key(keyFile));
        if (!identity.isPair()) {
            throw Failure.badInput("--key " + keyFile + ": this is not the key of the first certificate in "
                    + certificateFile + ". With certbot, use fullchain.pem and privkey.pem of the same folder");
        }
        return identity;
    }

    private static List<X509Certificate> chain(Path file) {
        List<X509Certificate> chain = new ArrayList<>();
        try {
            for (Object object : objects(file)) {
                if (object instanceof X509CertificateHolder holder) {
                    chain.add(new JcaX509CertificateConverter().getCertificate(holder));
                }
            }
        } catch (IOException | GeneralSecurityException unusable) {
            throw unusable("--certificate", file, unusable);
        }
        if (chain.isEmpty()) {
            throw Failure.badInput("--certificate " + file + ": it holds no certificate. It must be a PEM file with "
                    + "a line BEGIN CERTIFICATE");
        }
        return chain;
    }

    private static PrivateKey key(Path file) {
        try {
            for (Object object : objects(file)) {
                Object found = object instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : object;
                PrivateKey key =
                        found instanceof PrivateKeyInfo info ? new JcaPEMKeyConverter().getPrivateKey(info) : null;
                if (key != null && SIGNATURES.containsKey(key.getAlgorithm())) {
                    return key;
                }
            }
        } catch (IOException unusable) {
            throw unusable("--key", file, unusable);
        }
        throw Failure.badInput("--key " + file + ": it holds no usable key. It must be a PEM file with a private RSA "
                + "or EC key that has no passphrase");
    }

    private static List<Object> objects(Path file) throws IOException {
        List<Object> objects = new ArrayList<>();
        try (PEMParser parser = new PEMParser(new StringReader(StateFolder.text(file)))) {
            for (Object next = parser.readObject(); next != null; next = parser.readObject()) {
                objects.add(next);
            }
        } catch (IllegalStateException | IllegalArgumentException damaged) {
            throw new IOException("it is damaged", damaged);
        }
        return objects;
    }

    private static Failure unusable(String option, Path file, Exception cause) {
        return Failure.badInput(option + " " + file + " cannot be read: "
                + (cause instanceof IOException unreadable ? Reason.of(unreadable) : cause.getMessage()));
    }

    private boolean isPair() {
        try {
            Signature signature = Signature.getInstance(SIGNATURES.get(key.getAlgorithm()));
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(chain.getFirst().getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException otherKind) {
            return false;
        }
    }
}
