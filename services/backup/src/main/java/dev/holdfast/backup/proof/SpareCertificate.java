package dev.holdfast.backup.proof;

import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Debian's PostgreSQL and mail servers do not start without the self-signed certificate of the package ssl-cert. A copy must not
 * read the node's key, so it gets a new pair at the same paths.
 */
final class SpareCertificate {

    private static final Path KEY = Path.of("/etc/ssl/private/ssl-cert-snakeoil.key");
    private static final Path CERTIFICATE = Path.of("/etc/ssl/certs/ssl-cert-snakeoil.pem");

    private SpareCertificate() {}

    /** Makes the pair in that folder, and gives the arguments for bwrap(1); none where the node has no such certificate. */
    static List<String> make(Path folder, Settings settings) throws IOException, InterruptedException {
        Optional<Path> openssl = SearchPath.of(settings.toolPath()).find("openssl");
        if (openssl.isEmpty()
                || !Files.isRegularFile(CERTIFICATE, LinkOption.NOFOLLOW_LINKS)
                || !Files.isDirectory(KEY.getParent())) {
            return List.of();
        }
        Path keys = Files.createDirectory(folder.resolve("private"));
        Path certificate = folder.resolve("certificate.pem");
        int status = Command.of(
                        openssl.get().toString(),
                        "req",
                        "-x509",
                        "-newkey",
                        "ec",
                        "-pkeyopt",
                        "ec_paramgen_curve:P-256",
                        "-nodes",
                        "-subj",
                        "/CN=localhost",
                        "-keyout",
                        keys.resolve(KEY.getFileName()).toString(),
                        "-out",
                        certificate.toString())
                .runInterruptibly()
                .status();
        return status != 0
                ? List.of()
                : List.of(
                        "--ro-bind",
                        keys.toString(),
                        KEY.getParent().toString(),
                        "--ro-bind",
                        certificate.toString(),
                        CERTIFICATE.toString());
    }
}
