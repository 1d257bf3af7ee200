package dev.holdfast.node.roles;

import dev.holdfast.broker.EmbeddedBroker;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.roles.RoleMove;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.quorum.QuorumService;
import dev.holdfast.quorum.QuorumStatus;
import dev.holdfast.quorum.TaskHandOver;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the heartbeats which leading roles this voter holds, and does its part in each move that the log has decided. */
public final class RoleKeeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RoleKeeper.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    /** The lag of a standby costs a request to Kafka. */
    private static final Duration BETWEEN_LAGS = Duration.ofSeconds(10);

    /** Until then the third voter has read the order, too. */
    private static final Duration RESIGN_AFTER = Duration.ofSeconds(3);

    private static final Duration STAND_BACK_FOR = Duration.ofSeconds(8);

    private final NodeConfig config;
    private final EmbeddedBroker broker;
    private final QuorumService quorum;
    private final DecisionWatch watch;
    private final Consumer<NodeRoles> held;

    /** One thread for the looks, which never wait, and one for what does. */
    private final ScheduledExecutorService looks = thread("roles");

    private final ScheduledExecutorService work = thread("roles-work");
    private volatile boolean caughtUp;
    private RoleMove seen;
    private RoleMove begun;

    /** @param held told of the roles at each look; of null when they are not known */
    public RoleKeeper(
            NodeConfig config,
            EmbeddedBroker broker,
            QuorumService quorum,
            DecisionWatch watch,
            Consumer<NodeRoles> held) {
        this.config = config;
        this.broker = broker;
        this.quorum = quorum;
        this.watch = watch;
        this.held = held;
    }

    private static ScheduledExecutorService thread(String name) {
        return Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name(name).factory());
    }

    /** To be called once the broker serves. */
    public void start() {
        looks.scheduleWithFixedDelay(this::look, 0, BETWEEN_LOOKS.toMillis(), TimeUnit.MILLISECONDS);
        work.scheduleWithFixedDelay(this::readLag, 0, BETWEEN_LAGS.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void look() {
        try {
            held.accept(broker.roles().held(quorum.decides(), caughtUp));
            watch.cluster().map(ClusterView::settings).ifPresent(settings -> broker.follow(settings.timing()));
            follow(watch.nodes().values().stream()
                    .filter(node -> node.roles() != null && node.roles().move() != null)
                    .findFirst()
                    .orElse(null));
        } catch (RuntimeException unknown) {
            held.accept(null);
            LOG.debug("the roles of this node are not known: {}", unknown.toString());
        }
    }

    /** Only two voters beside the active one keep a standby. The others have no lag. */
    private void readLag() {
        try {
            QuorumStatus status = quorum.status();
            boolean keepsNone =
                    status.changelogLag() < 0 && config.cluster().voters().size() > 3;
            caughtUp = status.phase() == QuorumStatus.Phase.RUNNING && (status.isCaughtUp() || keepsNone);
        } catch (RuntimeException unknown) {
            caughtUp = false;
            LOG.debug("the lag of the standby is not known: {}", unknown.toString());
        }
    }

    /** A move counts when two looks in a row find it: at its start a node reads old states for a moment. */
    private void follow(NodeState from) {
        RoleMove move = from == null ? null : from.roles().move();
        if (move != null && move.equals(seen) && !move.equals(begun)) {
            begun = move;
            RolePart part = RolePart.of(
                    config.node(), from.name(), move, config.cluster().voters().size());
            LOG.info(
                    "the {} moves from {} to {}; this node's part: {}",
                    move.role().words(),
                    from.name(),
                    move.to(),
                    part);
            work.execute(() -> play(part));
        }
        seen = move;
    }

    private void play(RolePart part) {
        try {
            switch (part) {
                case NONE -> {}
                case RESIGN -> {
                    Thread.sleep(RESIGN_AFTER);
                    broker.roles().resign();
                }
                case STAND_BACK -> broker.roles().standBack(STAND_BACK_FOR);
                case GIVE_UP -> new TaskHandOver(quorum).giveUp();
                case STEP_ASIDE -> new TaskHandOver(quorum).stepAside();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failed) {
            LOG.warn("this node could not do its part in the move of a role", failed);
        }
    }

    @Override
    public void close() {
        looks.shutdownNow();
        work.shutdownNow();
    }
}
