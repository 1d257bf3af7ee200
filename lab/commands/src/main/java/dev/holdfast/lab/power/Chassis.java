package dev.holdfast.lab.power;

import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The power switch of one node. Off kills every process of the node, and reads as off only after that. On starts the node. */
public final class Chassis implements AutoCloseable {

    /** What ipmi_sim calls for "get power" and "set power 0": see chassis_control in ipmi_lan(5). */
    static final String PROGRAM = "chassis";

    private static final String SCRIPT = """
            #!/bin/sh
            case "$*" in
              *'get power') read -r power < power; echo "power:$power" ;;
              *'set power 0') : > off ;;
              *'set power 1') : > on ;;
            esac
            """;

    /**
     * The power was switched off.
     *
     * @param nanoTime when no process of the node was left
     * @param wasRunning whether the node had processes until then
     */
    public record Cut(long nanoTime, boolean wasRunning) {}

    private final LocalCluster cluster;
    private final String node;
    private final Path folder;
    private final Duration delay;
    private final WatchService requests;
    private final List<Cut> cuts = new CopyOnWriteArrayList<>();

    /** @param delay from the request until the power is gone */
    Chassis(LocalCluster cluster, String node, Path folder, Duration delay) throws IOException {
        this.cluster = cluster;
        this.node = node;
        this.folder = folder;
        this.delay = delay;
        Files.writeString(folder.resolve(PROGRAM), SCRIPT);
        Files.setPosixFilePermissions(folder.resolve(PROGRAM), PosixFilePermissions.fromString("rwx------"));
        show(true);
        requests = folder.getFileSystem().newWatchService();
        folder.register(requests, StandardWatchEventKinds.ENTRY_CREATE);
        Thread.ofPlatform().daemon().name("chassis-" + node).start(this::serve);
    }

    /** The switch for other devices: in its own folder, it takes "get power", "set power 0" and "set power 1". */
    public Path program() {
        return folder.resolve(PROGRAM);
    }

    /** Each time that the BMC switched the power off, oldest first. */
    public List<Cut> cuts() {
        return List.copyOf(cuts);
    }

    /** The power reads as on; whoever calls this starts the node. */
    public synchronized void pressButton() {
        show(true);
    }

    private void serve() {
        try {
            while (true) {
                WatchKey key = requests.take();
                key.pollEvents();
                key.reset();
                carryOut();
            }
        } catch (ClosedWatchServiceException | InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void carryOut() {
        if (isAsked("off")) {
            Waiting.pause(delay);
            boolean wasRunning = cluster.node(node).isOn();
            if (wasRunning) {
                cluster.kill(node);
            }
            cuts.add(new Cut(System.nanoTime(), wasRunning));
            show(false);
        }
        if (isAsked("on")) {
            show(true);
            cluster.startNode(node);
        }
    }

    private boolean isAsked(String request) {
        try {
            Files.delete(folder.resolve(request));
            return true;
        } catch (NoSuchFileException no) {
            return false;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void show(boolean on) {
        try {
            AtomicFile.replaceUnsynced(folder.resolve("power"), on ? "1\n" : "0\n");
        } catch (IOException failed) {
            throw Failure.failed(
                    "the BMC of " + node + " cannot write to " + folder + ": " + failed.getMessage(), failed);
        }
    }

    /** Nothing is switched after this. */
    @Override
    public synchronized void close() {
        try {
            requests.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
