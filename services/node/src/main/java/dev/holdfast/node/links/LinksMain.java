package dev.holdfast.node.links;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.Priority;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * The links between the nodes of one cluster on one host, as a process of their own: {@code LinksMain D}.
 *
 * <p>Prints {@code links ready: …} when every relay listens. Ends with SIGTERM; a relayed connection does not outlive it.
 * Whoever started it as {@link dev.holdfast.node.process.LinksCommandLine#kept} says has it started again when it dies.
 */
public final class LinksMain {
    /** It cannot start: in the beginning, trying again does not help. */
    public static final int EXIT_CANNOT_START = 1;
    /** How the line begins that says why. */
    public static final String CANNOT_START = "links cannot start: ";
    private static final int EXIT_BROKEN = 70;

    private LinksMain() {
    }

    public static void main(String[] args) throws InterruptedException {
        if (args.length != 1) {
            System.err.println("usage: LinksMain FOLDER (of a cluster made by init)");
            System.exit(2);
        }
        try {
            run(new ClusterFolder(Path.of(args[0])));
        } catch (InvalidConfig | IOException | UncheckedIOException failed) {
            System.err.println(CANNOT_START + failed.getMessage());
            System.exit(EXIT_CANNOT_START);
        }
    }

    private static void run(ClusterFolder folder) throws IOException, InterruptedException {
        // Heartbeats and promises pass through here, and a cable does not wait for busy guests.
        NativeCalls.leaveSession();
        Priority.raiseServices();
        Links links = Links.open(folder);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> close(links), "links-stop"));
        AtomicFile.replace(folder.links().resolve("links.pid"), ProcessIdentity.self() + "\n");
        System.out.println("links ready: " + links.description());
        if (!links.join()) {
            // A defect: without its relays this process would accept nothing and still hold the control socket.
            Runtime.getRuntime().halt(EXIT_BROKEN);
        }
    }

    private static void close(Links links) {
        try {
            links.close();
        } catch (IOException leftBehind) {
            System.err.println("links stopped, but: " + leftBehind.getMessage());
        }
    }
}
