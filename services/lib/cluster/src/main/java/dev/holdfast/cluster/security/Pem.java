package dev.holdfast.cluster.security;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text around binary objects (RFC 7468). */
public final class Pem {

    static final String PRIVATE_KEY = "PRIVATE KEY";
    static final String CERTIFICATE = "CERTIFICATE";

    private static final int COLUMNS = 64;

    private Pem() {}

    static String encode(String label, byte[] object) {
        Base64.Encoder lines = Base64.getMimeEncoder(COLUMNS, new byte[] {'\n'});
        return "-----BEGIN " + label + "-----\n" + new String(lines.encode(object), StandardCharsets.US_ASCII)
                + "\n-----END " + label + "-----\n";
    }

    public static String encode(List<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        try {
            for (X509Certificate each : certificates) {
                text.append(encode(CERTIFICATE, each.getEncoded()));
            }
        } catch (CertificateException damaged) {
            throw new IllegalArgumentException(damaged.getMessage(), damaged);
        }
        return text.toString();
    }

    /** In their order. @throws IllegalArgumentException if there is none, or one is damaged */
    public static List<X509Certificate> certificates(String text) {
        decode(text, CERTIFICATE);
        List<X509Certificate> found = new ArrayList<>();
        Matcher each = objects(text, CERTIFICATE);
        try {
            while (each.find()) {
                found.add((X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(Base64.getMimeDecoder().decode(each.group(1)))));
            }
        } catch (CertificateException damaged) {
            throw new IllegalArgumentException(damaged.getMessage(), damaged);
        }
        return found;
    }

    private static Matcher objects(String text, String label) {
        return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END " + label + "-----").matcher(text);
    }

    /** The first object of that label. @throws IllegalArgumentException if there is none */
    static byte[] decode(String text, String label) {
        Matcher found = objects(text, label);
        if (!found.find()) {
            throw new IllegalArgumentException("there is no '" + label + "' in it");
        }
        return Base64.getMimeDecoder().decode(found.group(1));
    }
}
