package dev.holdfast.guard.relay;

import dev.holdfast.host.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Keeps a {@link RelayStandIn} for each mirrored machine of a node while the node's process is down. For one thread. */
public final class RelayStandIns {

    private final Path machines;
    private final Consumer<String> log;
    private final Map<Path, RelayStandIn> standIns = new HashMap<>();

    public RelayStandIns(Path runFolder, Consumer<String> log) {
        this.machines = runFolder.toAbsolutePath().resolve("vm");
        this.log = log;
    }

    /** To be called only while no relay listens. A failure costs the machine's writes up to 16 s, and nothing else. */
    public void takeOver() {
        try {
            for (Path socket : List.copyOf(standIns.keySet())) {
                if (standIns.get(socket).isReplaced()) {
                    standIns.remove(socket).close();
                }
            }
            for (Path folder : Files.isDirectory(machines) ? FileTree.children(machines) : List.<Path>of()) {
                takeOver(folder.resolve("relay"));
            }
        } catch (IOException | RuntimeException failed) {
            log.accept("cannot look for the relays of mirrored machines: " + failed);
        }
    }

    private void takeOver(Path socket) {
        try {
            if (Files.exists(socket) && !standIns.containsKey(socket)) {
                standIns.put(socket, new RelayStandIn(socket));
            }
        } catch (IOException failed) {
            log.accept("cannot listen on " + socket + " while the node is down: " + failed);
        }
    }
}
