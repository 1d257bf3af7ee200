package dev.holdfast.core.model.copy;

import dev.holdfast.core.decide.MirroredCluster;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.model.Model;
import dev.holdfast.core.model.copy.Node.Copy;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/**
 * A mirrored machine, the product's decision maker and its {@link CopyRule}. The machine crashes, disks fail and return, and a node
 * dies, in any order between the steps of nodes and of a person who accepts every loss. One acknowledged write must never be left
 * on the running volume alone, and the machine must go on with it whenever a node could offer it (rules R11, R12 and M7).
 */
final class CopyModel implements Model<World> {

    static final int MOST_FAULTS = 3;

    private static final CopyRule.WriteLog LOG = new CopyRule.WriteLog(1, 1, 2);
    private static final Incarnation FIRST = new Incarnation(1, 1);

    private final long diskBytes;
    private final UnaryOperator<ClusterState> overlooked;
    private final BiPredicate<CopyRule.WriteLog, GuestState> mayDelete;

    CopyModel(
            long diskBytes,
            UnaryOperator<ClusterState> overlooked,
            BiPredicate<CopyRule.WriteLog, GuestState> mayDelete) {
        this.diskBytes = diskBytes;
        this.overlooked = overlooked;
        this.mayDelete = mayDelete;
    }

    @Override
    public List<World> beginnings() {
        RestartPolicy restart = RestartPolicy.DEFAULT.with(RestartPolicy::maxRestarts, MOST_FAULTS + 1);
        ClusterState state = MirroredCluster.withDisk(diskBytes, restart).state();
        Node owner = Node.builder()
                .set(Node::name, "a")
                .set(Node::runs, 1L)
                .set(Node::live, Copy.WITH_WRITE)
                .build();
        List<Node> nodes = List.of(owner, target(state, "b"), target(state, "c").with(Node::hasLog, true));
        return List.of(new World(nodes, state, List.of(), 0, false, null));
    }

    private static Node target(ClusterState state, String name) {
        return Node.builder()
                .set(Node::name, name)
                .set(Node::replica, state.guests().get("db").replicas().get(name))
                .set(Node::ofReplica, Copy.WITHOUT_WRITE)
                .build();
    }

    @Override
    public String violation(World world) {
        boolean isDown = world.open().isEmpty() && world.nodes().stream().allMatch(node -> node.runs() == 0);
        boolean isAccepted = world.guest().waiting() == null || world.guest().acceptsAnyLoss();
        boolean isOffered = world.nodes().stream().anyMatch(Node::offersWrite);
        return world.wrong() == null && isDown && isAccepted && isOffered && !world.isGivenUp()
                ? "the machine stays down beside a good copy"
                : world.wrong();
    }

    @Override
    public void steps(World world, Steps<World> steps) {
        for (Node node : world.nodes()) {
            if (node.isUp()) {
                work(world, node, steps);
            }
            if (node.isUp() && world.faults() < MOST_FAULTS) {
                faults(world.withFault(), node, steps);
            }
        }
        if (world.guest().waiting() != null && !world.guest().acceptsAnyLoss()) {
            steps.to("a person accepts the loss", ask(world, new OperatorCommand.AcceptLoss("db")));
        }
    }

    private void faults(World world, Node node, Steps<World> steps) {
        if (node.runs() > 0) {
            steps.to("the machine crashes", stopped(world, node, false));
        }
        if (node.isDamaged()) {
            steps.to("a disk returns", checked(world, node.with(Node::isDamaged, false), null));
        } else if (node.live() != Copy.NONE) {
            steps.to("a disk fails", checked(world, node.with(Node::isDamaged, true), "unreadable"));
        }
        if (world.nodes().stream().allMatch(Node::isUp)) {
            World off = world.with(node.with(Node::isUp, false).with(Node::runs, 0L))
                    .withOpen(world.open().stream()
                            .filter(order -> !order.node().equals(node.name()))
                            .toList())
                    .with(Fold.apply(world.state(), new NodeEvent.NodeSuspected(node.name(), FIRST, 0)));
            steps.to("a node dies", ask(off, new OperatorCommand.ConfirmOff(node.name())));
        }
    }

    private void work(World world, Node node, Steps<World> steps) {
        world.open().stream()
                .filter(order -> order.node().equals(node.name()))
                .findFirst()
                .ifPresent(order -> steps.to("an order is carried out", carriedOut(world, node, order)));
        if (node.isDamaged()) {
            return;
        }
        if (node.hasLog() && mayDelete.test(LOG, world.guest())) {
            steps.to("a write log is deleted", deleted(world.with(node.with(Node::hasLog, false))));
        }
        for (Node owner : world.nodes()) {
            boolean isNews =
                    node.replica() == null || owner.runs() > node.replica().epoch();
            if (owner != node && owner.runs() > 1 && !owner.isDamaged() && isNews) {
                steps.to("a replica arrives", replicated(world, owner, node));
            }
        }
    }

    private World replicated(World world, Node owner, Node target) {
        Snapshot snapshot = new Snapshot("of " + owner.runs(), owner.runs(), 1, Duration.ZERO, owner.name(), FIRST);
        return hear(
                world.with(target.with(Node::replica, snapshot).with(Node::ofReplica, owner.live())),
                new ReplicaReport.Replicated("db", target.name(), FIRST, snapshot, 1, Duration.ZERO));
    }

    private World carriedOut(World before, Node node, GuestEvent.GuestOrder order) {
        World world = before.withOpen(
                before.open().stream().filter(other -> other != order).toList());
        return switch (order) {
            case GuestEvent.StartGuest start -> started(world, node, start);
            case GuestEvent.StopGuest stop -> stop.epoch() == node.runs() ? stopped(world, node, true) : world;
            case GuestEvent.PromoteReplica promote -> promoted(world, node, promote);
            case GuestEvent.SetAside aside -> node.isDamaged() ? world : setAside(world, node, aside);
            default -> world.wrongIf(true, "nobody asked for " + order.summary());
        };
    }

    private World started(World world, Node node, GuestEvent.StartGuest start) {
        if (node.isDamaged()) {
            String reason = GuestReport.StartFailed.DAMAGED_VOLUME + "unreadable";
            return hear(
                    world,
                    new GuestReport.StartFailed(
                            "db", start.epoch(), node.name(), FIRST, Duration.ZERO, true, false, reason));
        }
        World next = world.with(node.with(Node::runs, start.epoch()))
                .wrongIf(node.live() != Copy.WITH_WRITE && !world.isGivenUp(), "the machine starts without the write");
        return hear(next, new GuestReport.GuestStarted("db", start.epoch(), node.name(), FIRST, Duration.ZERO, 1));
    }

    private World stopped(World world, Node node, boolean isAsked) {
        return hear(
                world.with(node.with(Node::runs, 0L)),
                new GuestReport.GuestStopped("db", node.runs(), node.name(), FIRST, Duration.ZERO, isAsked, "ended"));
    }

    private World promoted(World world, Node node, GuestEvent.PromoteReplica order) {
        boolean replays = order.mirror() != null && node.replica().epoch() == LOG.epoch();
        if (node.isDamaged()) {
            // It would be tried again and again, so the disk is taken to hang.
            return world.withOpen(List.of(order));
        }
        Node next = node.withLiveAsBranch().with(Node::live, replays ? Copy.WITH_WRITE : node.ofReplica());
        return hear(
                world.with(next).wrongIf(replays && !node.hasLog(), "a write log is promoted that was deleted"),
                new ReplicaReport.ReplicaPromoted("db", node.name(), FIRST, order.epoch(), node.replica()));
    }

    private World setAside(World world, Node node, GuestEvent.SetAside order) {
        World next = order.surplus() == 0
                ? world.with(node.withLiveAsBranch())
                : deleted(world.with(node.with(Node::live, Copy.NONE)));
        return hear(next, new ReplicaReport.SetAsideDone("db", node.name(), FIRST, order.epoch(), "", 0, null));
    }

    private static World deleted(World world) {
        return world.wrongIf(
                !world.isGivenUp() && world.nodes().stream().noneMatch(Node::keepsWrite),
                "the last second copy of the write is deleted");
    }

    private World checked(World world, Node node, String damage) {
        return hear(
                world.with(node),
                new GuestReport.VolumeChecked("db", node.runs(), node.name(), FIRST, Duration.ZERO, damage));
    }

    private World ask(World world, OperatorCommand.Request request) {
        return hear(world, new OperatorCommand("c" + world.state().decisions(), "ann", "", Instant.EPOCH, request));
    }

    /** No time passes here, so each back-off is taken to be over at once, and any record lets the decision maker go on. */
    private World hear(World world, Message message) {
        World heard = world.hear(message, overlooked);
        if (heard.guest().attempts().backOff().isZero()) {
            return heard;
        }
        GuestState rested = heard.guest().edited(edit -> edit.attempts = Attempts.NONE);
        return heard.with(heard.state().withGuest(rested))
                .hear(new ReplicaReport.DropAsideDone("db", "a", FIRST, "nothing"), overlooked);
    }

    @Override
    public String describe(World world) {
        return world.nodes().stream()
                        .map(node -> node.name() + (node.isUp() ? "" : " off") + (node.isDamaged() ? " damaged" : "")
                                + (node.runs() > 0 ? " runs" : "") + " live " + node.live() + " replica "
                                + node.ofReplica() + (node.hasLog() ? " log" : ""))
                        .toList()
                + " " + world.open().stream().map(GuestEvent::summary).toList() + " "
                + world.guest().waiting();
    }
}
