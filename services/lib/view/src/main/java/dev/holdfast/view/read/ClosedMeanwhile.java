package dev.holdfast.view.read;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

/** Finds out that an open cluster was closed. Kafka's client cannot: it takes a TLS alert for the length of a huge answer. */
final class ClosedMeanwhile {

    /** Kafka's ApiVersions request, version 0, which an open broker answers. */
    private static final byte[] REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0, 0};
    private static final int TLS_ALERT = 21;
    private static final int WITHIN_MS = 1_000;

    private ClosedMeanwhile() {}

    /** @throws Failure if the configuration has no access control, and a broker wants TLS */
    static void refuse(ClusterConfig cluster) {
        boolean closed = !cluster.secure() && cluster.voters().stream()
                .map(voter -> CompletableFuture.supplyAsync(() -> wantsTls(cluster.addressOf(voter)), Thread::startVirtualThread))
                .toList().stream()
                .anyMatch(CompletableFuture::join);
        if (closed) {
            throw Failure.noAnswer("cluster " + cluster.name()
                    + " has access control now, and this cluster.yaml is outdated. Run the command as root on a node, or get "
                    + "the new cluster.yaml, security/authority.pem and a password ('./holdfast security user add')");
        }
    }

    private static boolean wantsTls(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, Ports.BROKER), WITHIN_MS);
            socket.setSoTimeout(WITHIN_MS);
            socket.getOutputStream().write(REQUEST);
            return socket.getInputStream().read() == TLS_ALERT;
        } catch (IOException silent) {
            return false;
        }
    }
}
