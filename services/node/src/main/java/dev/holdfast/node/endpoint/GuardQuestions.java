package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.wire.GuardAnswer;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.guard.protocol.PromiseStatus;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks this node's guard directly, which works without the log and before the agent has begun. */
@Singleton
public final class GuardQuestions {

    private static final Logger LOG = LoggerFactory.getLogger(GuardQuestions.class);

    /** Anybody may ask over HTTP, so the guard gets one connection at a time, and few in a second. */
    private static final Duration KEPT = Duration.ofMillis(500);

    private record Known(PromiseStatus status, List<GuestView> guests) {}

    private final String clusterId;
    private final Path runFolder;
    private Optional<Known> known = Optional.empty();
    private long askedAt = System.nanoTime() - KEPT.toNanos();

    public GuardQuestions(NodeConfig config, NodeFolder folder) {
        this.clusterId = config.cluster().clusterId();
        this.runFolder = folder.run();
    }

    /** Empty if the guard does not answer, or is of an older release. */
    public Optional<GuardAnswer> answer() {
        return known().map(found -> new GuardAnswer(
                clusterId, found.status().onPromises(), found.status().unacknowledged(), names(found.guests())));
    }

    /** The guests that run here; none if the guard does not answer. */
    public List<GuestView> guests() {
        return known().map(Known::guests).orElse(List.of());
    }

    /** Empty also if it is not armed. */
    public Optional<PromiseStatus> promises() {
        return known().map(Known::status).filter(status -> status.left().isPositive());
    }

    private synchronized Optional<Known> known() {
        if (System.nanoTime() - askedAt >= KEPT.toNanos()) {
            known = ask();
            askedAt = System.nanoTime();
        }
        return known;
    }

    private Optional<Known> ask() {
        try (GuardClient guard = GuardClient.connect(runFolder, "node", new GuardListener() {})) {
            if (guard.promises() instanceof Answer.Given<PromiseStatus>(PromiseStatus status)
                    && guard.list() instanceof Answer.Given<List<GuestView>>(List<GuestView> guests)) {
                return Optional.of(new Known(status, running(guests)));
            }
        } catch (IOException silent) {
            LOG.debug("Cannot ask the guard: {}", silent.toString());
        }
        return Optional.empty();
    }

    private static List<GuestView> running(List<GuestView> guests) {
        return guests.stream()
                .filter(guest -> guest.phase() == GuestView.Phase.RUNNING || guest.phase() == GuestView.Phase.FROZEN)
                .toList();
    }

    private static List<String> names(List<GuestView> guests) {
        return guests.stream().map(GuestView::guest).sorted().toList();
    }
}
