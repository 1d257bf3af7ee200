package dev.holdfast.backup.remote;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The certificates that a target's file names. */
final class Certificates {

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\\s]*)-----END CERTIFICATE-----");

    private Certificates() {}

    /** The certificates in a text as PEM, without anything else that it holds, such as a private key. */
    static String in(String text) throws GeneralSecurityException {
        String pem = BLOCK.matcher(text)
                .results()
                .map(block -> "-----BEGIN CERTIFICATE-----\n"
                        + block.group(1).replaceAll("\\s", "").replaceAll(".{1,64}", "$0\n")
                        + "-----END CERTIFICATE-----\n")
                .collect(Collectors.joining());
        parsed(pem);
        return pem;
    }

    /** TLS that trusts these certificates and no others. */
    static SSLContext trusting(String pem) throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        for (Certificate each : parsed(pem)) {
            trusted.setCertificateEntry("trusted-" + trusted.size(), each);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static List<Certificate> parsed(String pem) throws CertificateException {
        InputStream in = new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8));
        List<Certificate> all =
                List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
        if (all.isEmpty()) {
            throw new CertificateException("no certificate");
        }
        return all;
    }
}
