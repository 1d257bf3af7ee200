package dev.holdfast.guard;

import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The file {@code run/node.live}, in which the node's process notes where it answers {@code /live}. Its supervisor asks there. */
@NullMarked
public final class LiveAddress {

    private static final String FILE = "node.live";

    private LiveAddress() {}

    public static void write(Path runFolder, String address, int port) throws IOException {
        AtomicFile.replaceUnsynced(runFolder.resolve(FILE), address + " " + port + "\n");
    }

    /** Empty if no process has noted one. */
    public static Optional<InetSocketAddress> read(Path runFolder) {
        try {
            String[] words = Files.readString(runFolder.resolve(FILE)).strip().split(" ");
            return Optional.of(
                    new InetSocketAddress(InetAddress.ofLiteral(words[0]), Integer.parseInt(words[words.length - 1])));
        } catch (IOException | IllegalArgumentException none) {
            return Optional.empty();
        }
    }
}
