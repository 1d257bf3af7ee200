package dev.holdfast.replication.datapath;

import dev.holdfast.guard.Endpoint;
import dev.holdfast.guard.supervisor.PidFile;
import dev.holdfast.host.socket.NativeSocket;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.messaging.security.SocketDeadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The mirror process: {@code MirrorMain RUN_FOLDER [IDENTITY AUTHORITY]}. The two files are those of the node's replication. */
public final class MirrorMain {
    /** Its node connects at once, unless that has ended meanwhile. */
    private static final Duration FIRST_CALL_WITHIN = Duration.ofMinutes(1);

    private MirrorMain() {}

    public static void main(String[] args) throws IOException {
        // Half dead is worse than dead: the node notices the end, and has it recorded.
        Thread.setDefaultUncaughtExceptionHandler((thread, failed) -> {
            log("ends, because " + thread.getName() + " has failed: " + failed);
            Runtime.getRuntime().halt(1);
        });
        ControlServer server = new ControlServer(
                args.length == 1
                        ? Optional.empty()
                        : Optional.of(new PeerTls(
                                new Credentials.Certificate(Path.of(args[1]), Path.of(args[2])),
                                ControlChannel.TLS_PROTOCOL)));
        Endpoint endpoint = Endpoint.create(Path.of(args[0]), PidFile.MIRROR);
        NativeSocket listening = NativeSocket.listen(endpoint.socket());
        endpoint.publish();
        try (SocketDeadline _ = new SocketDeadline(listening, FIRST_CALL_WITHIN)) {
            serve(server, listening.accept());
        }
        while (true) {
            serve(server, listening.accept());
        }
    }

    private static void serve(ControlServer server, NativeSocket node) {
        Thread.ofPlatform().daemon().name("control").start(() -> server.serve(node));
    }

    /** Its output is that of the node. */
    static void log(String line) {
        System.out.println(Instant.now() + " mirror process: " + line);
    }
}
