package dev.holdfast.replication;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.transfer.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Before a snapshot, sends the older named ones that one target lacks: ZFS stores them without a second copy only in that order.
 * One that fails never holds up the newest. For one thread.
 */
final class NamedFirstSender implements SnapshotSender {

    private static final Logger LOG = LoggerFactory.getLogger(NamedFirstSender.class);
    private static final Duration AGAIN_AFTER = Duration.ofMinutes(15);

    private final SnapshotSender sender;
    private final Supplier<List<Snapshot>> missing;
    private final Supplier<Duration> clock;
    private final Map<Snapshot, Duration> notBefore = new HashMap<>();

    NamedFirstSender(SnapshotSender sender, Supplier<List<Snapshot>> missing, Supplier<Duration> clock) {
        this.sender = sender;
        this.missing = missing;
        this.clock = clock;
    }

    @Override
    public Sent send(String guest, Snapshot snapshot, String target, Consumer<Progress> progress) {
        notBefore.values().removeIf(time -> time.compareTo(clock.get()) <= 0);
        List<Snapshot> tried = new ArrayList<>();
        for (Snapshot named : missing.get()) {
            if (!named.isAtLeast(snapshot) && !notBefore.containsKey(named)) {
                tried.add(named);
                if (sender.send(guest, named, target, progress) instanceof Sent.Failed failed) {
                    LOG.warn(
                            "the named snapshot {} of {} has not reached {}: {}",
                            named,
                            guest,
                            target,
                            failed.reason());
                    break;
                }
            }
        }
        Sent sent = sender.send(guest, snapshot, target, progress);
        // A target that is merely away gets them as soon as it is back.
        if (!(sent instanceof Sent.Failed)) {
            tried.forEach(named -> notBefore.put(named, clock.get().plus(AGAIN_AFTER)));
        }
        return sent;
    }
}
