package dev.holdfast.guard;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/**
 * A node's process as far as the guard is concerned: resumes or arms, renews the lease, and goes on as a newer incarnation after every
 * lapse, for ever. {@code ServicesProcess RUN-FOLDER LEASE-MILLIS [silent]}; writes the armed incarnation to run/test.armed, and makes
 * run/test.resumed. That lease holds once run/test.short is there. A silent one never acknowledges an expiry.
 */
public final class ServicesProcess {

    /** Longer than a test waits: what dies meanwhile did not die for want of a feed. */
    private static final Duration LONG_WD = Duration.ofSeconds(60);

    private final Path runFolder;
    private final Duration wd;
    private final boolean acknowledges;

    private ServicesProcess(Path runFolder, Duration wd, boolean acknowledges) {
        this.runFolder = runFolder;
        this.wd = wd;
        this.acknowledges = acknowledges;
    }

    public static void main(String[] args) throws Exception {
        Duration wd = Duration.ofMillis(Long.parseLong(args[1]));
        ServicesProcess services = new ServicesProcess(Path.of(args[0]), wd, args.length == 2);
        while (true) {
            services.live();
            Thread.sleep(50);
        }
    }

    private void live() throws InterruptedException {
        try (GuardClient client = GuardClient.connect(runFolder, "node", new GuardListener() {})) {
            Incarnation incarnation = client.resume().isGiven() ? resumed(client) : armNewer(client);
            while (feed(client, incarnation)) {
                Thread.sleep(wd.toMillis() / 4);
            }
            if (acknowledges) {
                client.acknowledge(incarnation);
            } else {
                Thread.sleep(Long.MAX_VALUE);
            }
        } catch (IOException noGuard) {
            // It is being started again.
        }
    }

    private Incarnation resumed(GuardClient client) throws IOException {
        Files.writeString(runFolder.resolve("test.resumed"), "");
        return client.status().orThrow().incarnation();
    }

    private Incarnation armNewer(GuardClient client) throws IOException, InterruptedException {
        while (true) {
            Incarnation newest = client.status().orThrow().incarnation();
            Incarnation next = newest == null ? new Incarnation(1, 1) : new Incarnation(1, newest.k() + 1);
            Answer<Duration> armed = new PlayedHeartbeats(client, next).arm(LONG_WD);
            if (armed.isGiven()) {
                Path written = Files.writeString(runFolder.resolve("test.armed.new"), next.toString());
                Files.move(written, runFolder.resolve("test.armed"), StandardCopyOption.ATOMIC_MOVE);
                return next;
            }
            if (armed.refusal().orElseThrow() == Refusal.CONNECTION_LOST) {
                throw new IOException("the guard has gone");
            }
            Thread.sleep(20);
        }
    }

    private boolean feed(GuardClient client, Incarnation incarnation) {
        Duration granted = Files.exists(runFolder.resolve("test.short")) ? wd : LONG_WD;
        return new PlayedHeartbeats(client, incarnation).renew(granted).isGiven();
    }
}
