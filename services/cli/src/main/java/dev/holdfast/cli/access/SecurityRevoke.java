package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Force;
import dev.holdfast.cluster.security.Authority;
import dev.holdfast.messaging.security.NodeCertificate;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.Attempt;
import dev.holdfast.operations.security.ShutOut;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Refuses a certificate or a machine. */
@Command(
        name = "revoke",
        description = {
            "Revoke a certificate, or all certificates of a node's machine.",
            "This is permanent and closes their open connections. A revoked machine can return only as a new one, with 'node replace'.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast security revoke dashboard.pem",
            "  ./holdfast security revoke --node b   the machine of b was stolen",
        })
final class SecurityRevoke extends AccessVerb {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Parameters(
            paramLabel = "FILE|SERIAL",
            arity = "0..1",
            description = "The certificate, or its serial number as 'security list' shows it.")
    private String certificate;

    @Option(names = "--node", paramLabel = "NODE", description = "Revoke every certificate of this node's machine.")
    private String node;

    @Mixin
    private Force force;

    @Override
    void change(AccessLog log) {
        if ((certificate == null) == (node == null)) {
            throw Failure.badInput("give either a certificate (FILE or SERIAL) or --node NODE");
        }
        if (node != null) {
            ShutOut shutOut = new ShutOut(log);
            shutOut.requireDispensable(node);
            costs().require(log.access(), force.applyTo(Plan.shutOut(node)), "--force", PATIENCE);
            shutOut.machineOf(node);
            screen().result("The machine of " + node + " is shut out. Next, with a new machine: ./holdfast node replace " + node,
                    Fields.of("node", node).and("shutOut", true));
            return;
        }
        BigInteger serial = Attempt.to("read " + certificate, this::serial);
        String hex = serial.toString(16);
        List<String> behind = log.change("certificate " + hex + " is revoked", list -> list.withRevoked(serial));
        screen().result("Certificate " + hex + " is revoked.", Fields.of("serial", hex).and("notYetOn", behind));
    }

    private BigInteger serial() throws IOException {
        BigInteger serial = named();
        if (Authority.certificates(secrets().authority()).stream().anyMatch(each -> each.getSerialNumber().equals(serial))) {
            throw Failure.badInput(certificate + " is the certificate authority. Replace it with './holdfast security authority renew'");
        }
        Path own = secrets().administratorIdentity();
        if (Files.exists(own) && Authority.certificate(own).getSerialNumber().equals(serial)) {
            throw Failure.badInput(certificate + " is the administrator's certificate in this folder. Create a new one with "
                    + "'./holdfast security renew', then revoke " + serial.toString(16));
        }
        return serial;
    }

    private BigInteger named() throws IOException {
        if (Files.isRegularFile(Path.of(certificate))) {
            X509Certificate read = Authority.certificate(Path.of(certificate));
            NodeCertificate.of(read).ifPresent(ofNode -> {
                throw Failure.badInput(certificate + " belongs to node " + ofNode.node() + ", which issues its own certificates. "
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
