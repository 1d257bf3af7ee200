package dev.holdfast.alerts;

import dev.holdfast.cluster.security.TrustedCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLSocketFactory;

/** TLS with a receiver whose certificate comes from an authority of the site's own. */
final class Trust {

    private Trust() {}

    /**
     * Sockets that trust the certificates in the file, and no others.
     *
     * @throws UnusableReceivers if it holds none
     */
    static SSLSocketFactory only(Path caFile) {
        try (InputStream in = Files.newInputStream(caFile)) {
            return TrustedCertificates.only(
                            CertificateFactory.getInstance("X.509").generateCertificates(in))
                    .getSocketFactory();
        } catch (IOException | GeneralSecurityException unusable) {
            throw new UnusableReceivers("caFile = '" + caFile + "' must be a readable file of certificates (PEM)");
        }
    }
}
