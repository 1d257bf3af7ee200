package dev.holdfast.core.decide;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.PowerOnReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Honest devices in a {@link RandomWorld}. Their agents fail, hang, cut late and answer late, and people switch and test. */
final class RandomAgents {

    private final RandomWorld world;
    private final Cluster cluster;
    private final Random random;
    private final Devices devices;
    private final List<FenceEvent.PowerOrder> orders = new ArrayList<>();
    private final List<Runnable> answers = new ArrayList<>();
    private int read;

    RandomAgents(RandomWorld world) {
        this.world = world;
        this.cluster = world.cluster;
        this.random = world.random;
        this.devices = new Devices(cluster, null, Duration.ofSeconds(2));
        cluster.machines.keySet().forEach(devices::withOwnBmc);
    }

    void step() {
        List<Decision> decisions = cluster.decisions();
        for (Decision decision : decisions.subList(read, decisions.size())) {
            if (decision.event() instanceof FenceEvent.PowerOrder order) {
                orders.add(order);
            }
        }
        read = decisions.size();
        if (!orders.isEmpty() && random.nextInt(3) == 0) {
            carryOut(orders.removeFirst());
        }
        if (!answers.isEmpty() && random.nextInt(3) == 0) {
            answers.remove(random.nextInt(answers.size())).run();
        }
        if (random.nextInt(40) == 0) {
            command(List.copyOf(cluster.machines.keySet()).get(random.nextInt(cluster.machines.size())));
        }
    }

    private void carryOut(FenceEvent.PowerOrder order) {
        int dice = random.nextInt(8);
        if (order instanceof FenceNode cut) {
            if (dice > 1) {
                world.power(cluster.machine(cut.node()));
            }
            if (dice % 4 != 0) {
                answers.add(dice > 2 ? () -> devices.prove(cut) : () -> devices.fail(cut));
            }
        } else if (dice > 0) {
            answers.add(() ->
                    cluster.report(new PowerOnReport(order.node(), order.order(), order.by(), dice > 1, "chance")));
        }
    }

    private void command(String node) {
        switch (random.nextInt(8)) {
            case 0 -> cluster.ask(new OperatorCommand.CutPower(node, random.nextBoolean()));
            case 1 -> cluster.ask(new OperatorCommand.RestorePower(node));
            case 2 -> cluster.ask(new OperatorCommand.CheckFencing(node));
            case 3, 4 -> cluster.ask(new OperatorCommand.TestFencing(node, null));
            default -> devices.withOwnBmc(node);
        }
    }
}
