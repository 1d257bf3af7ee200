package dev.holdfast.operations.security;

import dev.holdfast.cluster.security.Authority;
import dev.holdfast.messaging.security.NodeCertificate;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * Revokes one certificate.
 *
 * @param certificate its file, or its serial number
 */
public record Revocation(AccessLog log, String certificate) {

    /** The serial number in hex, and the nodes that do not refuse it yet. */
    public record Result(String serial, List<String> notYetOn) {}

    public Result run() {
        BigInteger serial = Attempt.to("read " + certificate, this::serial);
        String hex = serial.toString(16);
        return new Result(hex, log.change("certificate " + hex + " is revoked", list -> list.withRevoked(serial)));
    }

    private BigInteger serial() throws IOException {
        BigInteger serial = named();
        if (Authority.certificates(log.files().secrets().authority()).stream()
                .anyMatch(each -> each.getSerialNumber().equals(serial))) {
            throw Failure.badInput(certificate
                    + " is the certificate authority. Replace it with './holdfast security authority renew'");
        }
        Path own = log.files().secrets().administratorIdentity();
        if (Files.exists(own) && Authority.certificate(own).getSerialNumber().equals(serial)) {
            throw Failure.badInput(
                    certificate + " is the administrator's certificate in this folder. Create a new one with "
                            + "'./holdfast security renew', then revoke " + serial.toString(16));
        }
        return serial;
    }

    private BigInteger named() throws IOException {
        if (Files.isRegularFile(Path.of(certificate))) {
            X509Certificate read = Authority.certificate(Path.of(certificate));
            NodeCertificate.of(read).ifPresent(ofNode -> {
                throw Failure.badInput(
                        certificate + " belongs to node " + ofNode.node() + ", which issues its own certificates. "
                                + "To revoke all of them, use --node " + ofNode.node());
            });
            return read.getSerialNumber();
        }
        // As OpenSSL prints it, too. Ours have 120 random bits.
        String digits = certificate.replaceFirst("(?i)^(serial=|0x)", "").replaceAll("[:\\s]", "");
        if (!digits.matches("\\p{XDigit}{20,32}")) {
            throw Failure.badInput("'" + certificate + "' is not a file or a serial number. "
                    + "List the serial numbers with './holdfast security list'");
        }
        return new BigInteger(digits, 16);
    }
}
