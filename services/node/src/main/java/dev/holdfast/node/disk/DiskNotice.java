package dev.holdfast.node.disk;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.Request;
import dev.holdfast.host.lookup.Poller;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells the guard again and again which disks hold the volumes: it may be a new guard, or the pool may have changed. */
final class DiskNotice implements AutoCloseable {
    private static final Duration EVERY = Duration.ofSeconds(5);

    private final Poller<Optional<GuardClient>> telling;

    DiskNotice(Path run, Supplier<Request.WatchDisks> disks) {
        telling = new Poller<>(
                "disk-notice",
                EVERY,
                Optional.empty(),
                before -> before.or(() -> connect(run)).filter(guard -> tell(guard, disks.get())));
    }

    private static Optional<GuardClient> connect(Path run) {
        try {
            return Optional.of(GuardClient.connect(run, "disks", new GuardListener() {}));
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    /** Returns whether the connection is of further use. Before the first lookup the guard keeps what it knows. */
    private static boolean tell(GuardClient guard, Request.WatchDisks disks) {
        boolean isLost =
                !disks.disks().isEmpty() && guard.watchDisks(disks).refusal().orElse(null) == Refusal.CONNECTION_LOST;
        if (isLost) {
            guard.close();
        }
        return !isLost;
    }

    @Override
    public void close() {
        telling.close();
        telling.newest().ifPresent(GuardClient::close);
    }
}
