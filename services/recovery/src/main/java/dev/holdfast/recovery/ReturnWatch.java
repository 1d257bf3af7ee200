package dev.holdfast.recovery;

import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.FolderCheck;
import dev.holdfast.host.file.FolderNote;
import dev.holdfast.recovery.facts.GuestVolumes;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.storage.promotion.LiveVolumeAge;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for volumes that are back, of guests that do not run here: one that the log calls damaged and could start from, or an older one
 * that the log does not know. The first is started again, and the second becomes a branch. Two looks in a row must agree.
 */
final class ReturnWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReturnWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Duration HANGS_AFTER = Duration.ofSeconds(30);

    private final NodeFacts node;
    private final Consumer<String> returned;
    private final GuestChecks checks = new GuestChecks(HANGS_AFTER);
    private Set<String> soundBefore = Set.of();
    private volatile Thread thread;

    /** @param returned takes the name of a guest, at each look while the log does not show it */
    ReturnWatch(NodeFacts node, Consumer<String> returned) {
        this.node = node;
        this.returned = returned;
    }

    /** @param guests as the log shows them by now */
    void begin(Supplier<Collection<GuestState>> guests) {
        thread = Thread.ofPlatform().name("volume-returns").daemon().start(() -> run(guests));
    }

    private void run(Supplier<Collection<GuestState>> guests) {
        try {
            while (true) {
                Thread.sleep(EVERY);
                try {
                    look(guests.get());
                } catch (RuntimeException failed) {
                    LOG.warn("Cannot look for volumes that are back: {}", failed.toString());
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    void look(Collection<GuestState> guests) throws InterruptedException {
        Map<String, GuestState> awaited = guests.stream()
                .filter(guest -> isDamagedHere(guest) || isUnknownHere(guest))
                .collect(Collectors.toMap(GuestState::name, Function.identity()));
        Map<String, String> absent = checks.run(
                awaited.values().stream().map(GuestState::spec).toList(), spec -> whyAbsent(awaited.get(spec.name())));
        Set<String> sound = awaited.keySet().stream()
                .filter(guest -> !absent.containsKey(guest))
                .collect(Collectors.toSet());
        sound.stream().filter(soundBefore::contains).forEach(returned);
        soundBefore = sound;
    }

    /** Not while it is on its way to another node. */
    private boolean isDamagedHere(GuestState guest) {
        return guest.awaitsVolumeOn(node.node()) && !guest.mayRunOn(node.node()) && guest.destination() == null;
    }

    /** The log takes it only while the guest runs. */
    private boolean isUnknownHere(GuestState guest) {
        return !guest.liveCopies().contains(node.node()) && guest.phase() instanceof GuestPhase.Running;
    }

    private Optional<String> whyAbsent(GuestState guest) {
        GuestSpec spec = guest.spec();
        try {
            if (isUnknownHere(guest)) {
                return node.volumes().holdsData(spec.storageName()) ? Optional.empty() : Optional.of("none");
            }
            Path live = node.volumes().live(spec.storageName());
            long lastRun = guest.previousCopy()
                    .filter(previous -> previous.isVolumeOn(node.node()))
                    .map(PreviousCopy::epoch)
                    .orElse(guest.lastWriter().epoch());
            new FolderNote(node.run(), guest.name(), lastRun).requireNoSubstitute(live);
            Optional<Snapshot> copy = LiveVolumeAge.newestCopy(guest, node.node());
            if (copy.isPresent() && node.volumes().wentBack(spec.storageName(), copy.get())) {
                return Optional.of("older than a replica");
            }
            boolean hasRoom = new FolderCheck(live).hasSpareRoom();
            return hasRoom
                    ? node.volumes().check(spec, !guest.replicas().isEmpty()).map(GuestVolumes.Problem::reason)
                    : Optional.of("too little room");
        } catch (IOException unreadable) {
            return Optional.of(unreadable.toString());
        }
    }

    @Override
    public void close() {
        Optional.ofNullable(thread).ifPresent(Thread::interrupt);
        checks.close();
    }
}
