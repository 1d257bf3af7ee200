package dev.holdfast.simulator.plan;

import dev.holdfast.core.builder.Component;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.scenario.Happening;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Three simulated hosts with a UPS each, for the tests of placement and planned work. */
abstract class PlannedCluster {

    static final List<String> NODES = List.of("a", "b", "c");

    final ScriptedRun run = new ScriptedRun(Setting.of(NODES, Timing.DEFAULT));

    @BeforeEach
    void switchOn() {
        run.powerOnAll();
        ups(UpsStatus.ONLINE, "a", "b", "c");
        pass(10);
    }

    @AfterEach
    void judge() {
        run.end();
    }

    void pass(int seconds) {
        run.runUntil(run.now().plusSeconds(seconds));
    }

    void ups(UpsStatus status, String... nodes) {
        Stream.of(nodes).forEach(node -> run.act(new Action.HostIs(node, new Usage(8000, 16L << 30), status)));
    }

    static GuestSpec on(String node, String name) {
        return with(Guests.named(name), NodeRules::preferred, node);
    }

    static GuestSpec with(GuestSpec spec, Component<NodeRules, List<String>> rule, String... names) {
        return spec.with(GuestSpec::nodes, spec.nodes().with(rule, List.of(names)));
    }

    /** Returns the answer to the last one. */
    String declare(GuestSpec... specs) {
        Stream.of(specs).forEach(spec -> run.act(new Action.Declare(spec)));
        pass(15);
        return run.decided(ClusterEvent.CommandAnswered.class).getLast().summary();
    }

    String ask(OperatorCommand.Request request) {
        run.act(new Action.Ask(request));
        pass(5);
        return run.decided(ClusterEvent.CommandAnswered.class).getLast().summary();
    }

    GuestState guest(String name) {
        return run.state().guests().get(name);
    }

    /** Where each really runs; "-" for nowhere. */
    String places(String... guests) {
        return Stream.of(guests).map(name -> run.runner(name).orElse("-")).collect(Collectors.joining());
    }

    /** The real starts and ends so far, as "+db -db". */
    String story() {
        return run.happenings().stream()
                .map(each -> switch (each) {
                    case Happening.Began began -> " +" + began.run().guest();
                    case Happening.Ended ended -> " -" + ended.run().guest();
                    case Happening.Decided _ -> "";
                })
                .collect(Collectors.joining())
                .strip();
    }

    String status() {
        return ClusterHealth.of(new HealthFacts(
                        run.state(), Duration.ZERO, Duration.ZERO, Map.of(), Map.of(), Map.of(), null, List.of()))
                .findings()
                .toString();
    }
}
