package dev.holdfast.backup.remote;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Finds a host as the system does, also in a node, whose Java knows only the names in a hosts file of its own. */
final class HostLookup {

    private static final int MOST_BYTES = 8 * 1024;

    private HostLookup() {}

    /** At least one address, the best first. The host is as in a URL. */
    static List<InetAddress> addresses(String host, Duration limit) throws IOException, InterruptedException {
        if (System.getProperty("jdk.net.hosts.file") == null || host.matches("[0-9.]+|\\[.*")) {
            return List.of(InetAddress.getAllByName(host));
        }
        Process getent = new ProcessBuilder("getent", "ahosts", host)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (InputStream out = getent.getInputStream()) {
            String lines =
                    getent.waitFor(limit) ? new String(out.readNBytes(MOST_BYTES), StandardCharsets.US_ASCII) : "";
            List<InetAddress> found = lines.lines()
                    .filter(line -> line.contains(" STREAM"))
                    .map(line -> InetAddress.ofLiteral(line.substring(0, line.indexOf(' '))))
                    .toList();
            if (found.isEmpty()) {
                throw new UnknownHostException(host);
            }
            return found;
        } finally {
            getent.destroyForcibly();
        }
    }
}
