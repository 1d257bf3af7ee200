package dev.holdfast.guard.server;

import dev.holdfast.guard.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.time.Duration;

/**
 * Makes the guard's socket again when somebody removed it, as whoever cleans the temporary folder does. Clients that are
 * connected notice nothing of that; a node's process that is started later would never find the guard.
 */
final class EndpointWatch {

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final Endpoint endpoint;
    private final GuardLoop loop;
    private final Log log;

    EndpointWatch(Endpoint endpoint, GuardLoop loop, Log log) {
        this.endpoint = endpoint;
        this.loop = loop;
        this.log = log;
    }

    void start() {
        Thread.ofPlatform().name("endpoint-watch").daemon().start(this::run);
    }

    private void run() {
        String problem = "";
        try {
            while (true) {
                Thread.sleep(BETWEEN_LOOKS);
                String found = look();
                if (!found.isEmpty() && !found.equals(problem)) {
                    log.say(found);
                }
                problem = found;
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** What is wrong, or was; empty if nothing is. */
    private String look() {
        if (!endpoint.isLost()) {
            return "";
        }
        try {
            endpoint.makeRoom();
            ServerSocketChannel server = GuardLoop.bound(endpoint.socket());
            try {
                endpoint.publish();
            } catch (IOException failed) {
                // Else it would look as if somebody listened there.
                server.close();
                Files.deleteIfExists(endpoint.socket());
                throw failed;
            }
            loop.execute(() -> listen(server));
            return endpoint.socket() + " was removed and has been created again";
        } catch (IOException failed) {
            return endpoint.socket() + " was removed and cannot be created again: " + failed.getMessage();
        }
    }

    private void listen(ServerSocketChannel server) {
        try {
            loop.listen(server);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
