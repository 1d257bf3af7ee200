package dev.holdfast.node.service;

import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.host.network.InterfaceList;
import dev.holdfast.host.network.LinkChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the interfaces of this machine in a thread of its own, because the kernel may keep a caller waiting. */
final class InterfaceWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InterfaceWatch.class);
    /** For addresses, of which no notice tells. */
    private static final Duration CALM_LOOK = Duration.ofSeconds(1);

    private final Thread thread = Thread.ofPlatform().daemon().name("interface-watch").unstarted(this::watch);
    private final CarrierHistory history = new CarrierHistory(InterfaceWatch::isBridge);
    private volatile List<HostInterface> newest = List.of();
    private volatile Runnable onLoss = () -> { };
    private boolean failing;

    /** Takes the first look before it returns, so that the first heartbeat has it. */
    InterfaceWatch() {
        look();
        thread.start();
    }

    /** Empty if they are not known. */
    List<HostInterface> newest() {
        return newest;
    }

    /** @param action runs in the watching thread when a carrier is lost, after {@link #newest} says so */
    void onLoss(Runnable action) {
        onLoss = action;
    }

    private void watch() {
        try {
            followNotices();
            while (true) {
                Thread.sleep(Carrier.LOOK);
                look();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns if the kernel gives no notices. */
    private void followNotices() throws InterruptedException {
        LookPace pace = new LookPace();
        try (LinkChanges changes = LinkChanges.subscribe()) {
            while (!Thread.interrupted()) {
                look();
                boolean isCalm = pace.isCalm(newest, now());
                if (!isCalm) {
                    Thread.sleep(Carrier.LOOK);
                }
                if (changes.await(isCalm ? CALM_LOOK : Duration.ZERO)) {
                    pace.noticed(now());
                }
            }
            throw new InterruptedException();
        } catch (IOException refused) {
            LOG.warn("The kernel does not tell of changed interfaces, so they are read ten times a second: {}", refused.toString());
        }
    }

    private static Duration now() {
        return Duration.ofNanos(System.nanoTime());
    }

    private void look() {
        try {
            CarrierHistory.Look look = history.next(InterfaceList.read(), now());
            newest = look.interfaces();
            failing = false;
            if (look.isUrgent()) {
                onLoss.run();
            }
        } catch (IOException | RuntimeException failed) {
            if (!failing) {
                LOG.warn("the interfaces of this host cannot be read: {}", failed.toString());
            }
            failing = true;
            newest = List.of();
        }
    }

    /** The kernel gives each bridge a folder of that name. */
    private static boolean isBridge(HostInterface found) {
        return Files.isDirectory(Path.of("/sys/class/net", found.names().getFirst(), "bridge"));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
