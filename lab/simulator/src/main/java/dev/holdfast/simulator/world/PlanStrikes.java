package dev.holdfast.simulator.world;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.world.engine.Chance;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** People plan work, and batteries run low, at any moment. */
record PlanStrikes(World world, Requests requests, Chance chance) {

    /** Disarms the cluster, and often arms it again soon. Other faults pull the cables. */
    void disarm() {
        if (world.hasPlans) {
            world.struck(Fault.DISARM);
            requests.ask(new OperatorCommand.Disarm(Duration.ofSeconds(1 + chance.below(90))));
            later(chance.oneIn(2) ? 3_000 : 60_000, () -> requests.ask(new OperatorCommand.Arm()));
        }
    }

    void plan(Machine machine) {
        if (!world.hasPlans) {
            return;
        }
        world.struck(Fault.PLANNED_WORK);
        switch (chance.below(8)) {
            case 0 -> {
                requests.ask(new OperatorCommand.StopCluster(chance.oneIn(2)));
                later(30_000, () -> requests.ask(new OperatorCommand.StartCluster()));
            }
            case 1 -> requests.ask(new OperatorCommand.RebootCluster(null, chance.oneIn(2)));
            case 2 ->
                battery(chance.oneIn(2) ? world.machines : List.of(machine), chance.of(List.of(UpsStatus.values())));
            case 3, 4 -> Setup.declare(world, requests.someGuest(chance), chance);
            default -> {
                IntStream.range(0, 8)
                        .forEach(_ -> world.usage.put(requests.someGuest(chance), new Usage(chance.below(8000), 0)));
                requests.ask(new OperatorCommand.SetBalancing(
                        new BalancePolicy(10, 0, Duration.ZERO, Duration.ofSeconds(40), 3, !chance.oneIn(4))));
            }
        }
    }

    private void battery(List<Machine> machines, UpsStatus status) {
        machines.forEach(each -> each.host.ups = status);
        later(40_000, () -> machines.forEach(each -> each.host.ups = UpsStatus.ONLINE));
    }

    private void later(int withinMillis, Runnable act) {
        world.in(chance.millis(0, withinMillis), act);
    }

    /** What a person does when the work is over; nothing if there was none. Returns whether anything was left. */
    boolean finish() {
        ClusterState state = world.committed();
        if (state.plans().underWay() == null && state.plans().balancing() == null) {
            return false;
        }
        Stream.of(
                        new OperatorCommand.Arm(),
                        new OperatorCommand.StartCluster(),
                        new OperatorCommand.CancelReboot(),
                        new OperatorCommand.SetBalancing(null))
                .forEach(requests::ask);
        for (Machine machine : world.machines) {
            if (state.node(machine.name).isDisarmed() && !machine.isUp()) {
                machine.powerOff();
                requests.ask(new OperatorCommand.ConfirmOff(machine.name));
            }
        }
        return true;
    }

    /** With an order and rules that name some of the first guests. Those that contradict others are refused. */
    static GuestSpec withRules(GuestSpec spec, Chance chance) {
        IntFunction<List<String>> some = odds -> Stream.of("guest-" + (1 + chance.below(3)))
                .filter(name -> chance.oneIn(odds) && !name.equals(spec.name()))
                .toList();
        return spec.toBuilder()
                .set(GuestSpec::after, some.apply(2))
                .set(GuestSpec::afterLimit, Duration.ofSeconds(20))
                .set(GuestSpec::requires, some.apply(8))
                .set(GuestSpec::priority, chance.below(3))
                .set(GuestSpec::stopOnBattery, chance.oneIn(4))
                .set(
                        GuestSpec::nodes,
                        spec.nodes().toBuilder()
                                .set(NodeRules::together, some.apply(3))
                                .set(NodeRules::apart, some.apply(3))
                                .set(NodeRules::preferApart, some.apply(4))
                                .set(NodeRules::comeBack, chance.oneIn(2))
                                .build())
                .build();
    }
}
