package dev.holdfast.backup.remote;

import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;

/** Finds a host as the system does, also in a node, whose Java knows only the names in a hosts file of its own. */
final class HostLookup {

    private HostLookup() {}

    /** At least one address, the best first. The host is as in a URL. */
    static List<InetAddress> addresses(String host, Duration limit) throws IOException, InterruptedException {
        if (System.getProperty("jdk.net.hosts.file") == null || host.matches("[0-9.]+|\\[.*")) {
            return List.of(InetAddress.getAllByName(host));
        }
        Command.Result said = Command.of("getent", "ahosts", host).within(limit).runInterruptibly();
        List<InetAddress> found = said.output()
                .lines()
                .filter(line -> line.contains(" STREAM"))
                .map(line -> InetAddress.ofLiteral(line.substring(0, line.indexOf(' '))))
                .toList();
        if (found.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return found;
    }
}
