package dev.holdfast.core.model.growth;

import dev.holdfast.core.model.Model;
import dev.holdfast.core.plan.GrowthStep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The growth from one voter to three (rule G1). The command takes the steps that {@link GrowthStep} names. The nodes follow one file at a
 * time, and any of them may lose its power between any two steps.
 *
 * @param rule the real one, or a mistaken one
 * @param marksFirst whether a node notes that it has to join the quorum before it notes that it votes
 */
@NullMarked
record GrowthModel(Function<GrowthStep.Facts, GrowthStep> rule, boolean marksFirst)
        implements Model<GrowthModel.World> {

    private static final int FIRST = 0;
    private static final int MOST_STEPS = 200;

    /** How far a node has come. All but {@code RUNS} is on its disk. */
    enum Progress {
        CERTIFIED,
        MARKED,
        CONFIGURED,
        RUNS,
        IN_QUORUM,
        HOLDS_LOG
    }

    /** @param hasUsualLease whether a stall of the log ends its guests */
    record Node(boolean isOn, Set<Progress> done, boolean hasUsualLease) {

        boolean has(Progress step) {
            return done.contains(step);
        }

        Node with(Progress step) {
            return new Node(
                    isOn,
                    Set.copyOf(Stream.concat(done.stream(), Stream.of(step)).toList()),
                    hasUsualLease);
        }
    }

    /** @param knowsCertified what the running command remembers */
    record World(boolean isAlone, boolean isDisarmed, boolean knowsCertified, List<Node> nodes) {

        World with(int index, Node node) {
            List<Node> next = new ArrayList<>(nodes);
            next.set(index, node);
            return new World(isAlone, isDisarmed, knowsCertified, List.copyOf(next));
        }

        boolean all(Progress step) {
            return nodes.stream().allMatch(node -> node.has(step));
        }

        /** The first voter has the only copy until the others hold the log. */
        boolean logWorks() {
            List<Node> quorum =
                    nodes.stream().filter(node -> node.has(Progress.IN_QUORUM)).toList();
            List<Node> on = quorum.stream().filter(Node::isOn).toList();
            return 2 * on.size() > quorum.size() && on.stream().anyMatch(node -> node.has(Progress.HOLDS_LOG));
        }

        GrowthStep.Facts facts() {
            return new GrowthStep.Facts(isAlone, knowsCertified, isDisarmed, all(Progress.HOLDS_LOG));
        }
    }

    @Override
    public Collection<World> beginnings() {
        Node first = new Node(
                true, Set.of(Progress.CERTIFIED, Progress.MARKED, Progress.IN_QUORUM, Progress.HOLDS_LOG), false);
        Node other = new Node(true, Set.of(), false);
        return List.of(new World(true, false, false, List.of(first, other, other)));
    }

    @Override
    public void steps(World world, Steps<World> steps) {
        progress(world, steps);
        steps.to("the command is interrupted", new World(world.isAlone, world.isDisarmed, false, world.nodes));
        for (int index = 0; index < world.nodes.size(); index++) {
            Node node = world.nodes.get(index);
            Set<Progress> onDisk = Set.copyOf(
                    node.done.stream().filter(step -> step != Progress.RUNS).toList());
            steps.to("a power cut", world.with(index, new Node(false, onDisk, false)));
        }
    }

    private void progress(World world, Steps<World> steps) {
        if (world.logWorks()) {
            command(world, steps);
        }
        for (int index = 0; index < world.nodes.size(); index++) {
            follow(world, index, steps);
        }
    }

    private void command(World world, Steps<World> steps) {
        if (world.isAlone && !world.nodes.stream().allMatch(Node::isOn)) {
            return;
        }
        switch (rule.apply(world.facts())) {
            case CERTIFY -> {
                List<Node> certified = world.nodes.stream()
                        .map(node -> node.with(Progress.CERTIFIED))
                        .toList();
                steps.to("certify", new World(world.isAlone, world.isDisarmed, true, certified));
            }
            case DISARM -> steps.to("disarm", new World(world.isAlone, true, world.knowsCertified, world.nodes));
            case CHANGE_VOTERS ->
                steps.to("change the voters", new World(false, world.isDisarmed, world.knowsCertified, world.nodes));
            case ARM -> steps.to("arm", new World(world.isAlone, false, world.knowsCertified, world.nodes));
            case COPY_LOG, DONE -> {}
        }
    }

    private void follow(World world, int index, Steps<World> steps) {
        Node node = world.nodes.get(index);
        if (!node.isOn) {
            steps.to("a boot", world.with(index, new Node(true, node.done, false)));
            return;
        }
        if (node.has(Progress.CONFIGURED) && !node.has(Progress.RUNS)) {
            steps.to("its process starts as one of three", world.with(index, node.with(Progress.RUNS)));
        }
        if (world.isAlone || !world.logWorks()) {
            return;
        }
        if (!world.isDisarmed && !node.hasUsualLease) {
            steps.to("it names the usual lease", world.with(index, new Node(true, node.done, true)));
        }
        List<Progress> files = marksFirst
                ? List.of(Progress.MARKED, Progress.CONFIGURED)
                : List.of(Progress.CONFIGURED, Progress.MARKED);
        files.stream()
                .filter(file -> !node.has(file))
                .findFirst()
                .ifPresent(file -> steps.to("it writes a file", world.with(index, node.with(file))));
        if (index != FIRST && node.has(Progress.RUNS) && !node.has(Progress.HOLDS_LOG)) {
            Progress next = node.has(Progress.IN_QUORUM) ? Progress.HOLDS_LOG : Progress.IN_QUORUM;
            steps.to("its broker catches up", world.with(index, node.with(next)));
        }
    }

    @Override
    public @Nullable String violation(World world) {
        for (Node node : world.nodes) {
            if (node.has(Progress.RUNS) && !node.has(Progress.CERTIFIED)) {
                return "a broker starts without a certificate";
            }
            if (node.has(Progress.RUNS) && !node.has(Progress.MARKED)) {
                return "a new voter takes its empty folder for a lost log";
            }
            if (node.hasUsualLease && !world.all(Progress.HOLDS_LOG)) {
                return "a lease runs while one node's restart still stops the log";
            }
        }
        return canFinish(world) ? null : "the growth cannot be finished";
    }

    /** With no further fault. */
    private boolean canFinish(World from) {
        World world = from;
        for (int step = 0; step < MOST_STEPS; step++) {
            List<World> next = new ArrayList<>();
            progress(world, (_, after) -> next.add(after));
            if (next.isEmpty()) {
                return world.all(Progress.HOLDS_LOG) && world.nodes.stream().allMatch(Node::hasUsualLease);
            }
            world = next.getFirst();
        }
        return false;
    }

    @Override
    public String describe(World world) {
        return world.toString();
    }
}
