package dev.holdfast.simulator.conformance;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.simulator.scenario.Happening;
import dev.holdfast.simulator.scenario.ScriptedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Whether what came of a run is what was to come of it. That nothing ran twice the invariants have judged already. */
final class Judgement {

    private final Scenario scenario;
    private final ScriptedRun run;
    private final Translation translation;
    private final List<String> faults = new ArrayList<>();

    Judgement(Scenario scenario, ScriptedRun run) {
        this.scenario = scenario;
        this.run = run;
        this.translation = new Translation(scenario);
    }

    /** What is not as expected, a sentence each; none if all is. */
    List<String> faults() {
        scenario.expected().fenced().forEach(this::countedAsDead);
        scenario.expected().neverFenced().forEach(this::neverFenced);
        scenario.expected().placement().forEach(this::placed);
        scenario.expected().state().forEach(this::inState);
        scenario.affinities().forEach(this::kept);
        if (scenario.scheduler() == null) {
            loadIsNoWorse();
        } else {
            peakIsNoWorse();
        }
        return faults;
    }

    private void require(boolean holds, String fault) {
        if (!holds) {
            faults.add(fault);
        }
    }

    // ---- nodes

    /** Fenced, or stopped in an orderly way with nothing left that could run there. */
    private void countedAsDead(String node, Duration latest) {
        Duration fenced = first(event -> event instanceof NodeEvent.NodeFenced(String name, var life, var proof)
                && name.equals(node));
        Duration stopped = first(event -> event instanceof NodeEvent.NodeLapsed lapsed
                && lapsed.node().equals(node) && lapsed.reason() == Lapsed.Reason.STOPPED
                && nothingCanRunOn(node, lapsed.incarnation()));
        Duration at = fenced != null ? fenced : stopped;
        require(at != null, node + " was never fenced");
        require(at == null || at.compareTo(latest) <= 0,
                node + " was fenced after " + (at == null ? "" : at.toSeconds()) + " s, expected " + latest.toSeconds());
    }

    private boolean nothingCanRunOn(String node, Incarnation life) {
        return run.state().guests().values().stream()
                .flatMap(guest -> guest.runners().stream())
                .noneMatch(runner -> runner.node().equals(node) && runner.incarnation().equals(life));
    }

    /** The other manager does not notice when a node without guests is switched off. Holdfast records that as a fence. */
    private void neverFenced(String node) {
        boolean wasSwitchedOff = scenario.timeline().stream().anyMatch(step -> step.verb().equals("power_off") && step.text("node").equals(node));
        if (wasSwitchedOff && run.decided(GuestEvent.RunnerDischarged.class).stream()
                .noneMatch(end -> end.runner().node().equals(node) && end.reportedAt() == null)) {
            return;
        }
        require(first(event -> event instanceof NodeEvent.NodeFenced(String name, var life, var proof)
                && name.equals(node)) == null, node + " was fenced");
    }

    private Duration first(Predicate<Event> which) {
        for (Happening each : run.happenings()) {
            if (each instanceof Happening.Decided(Duration at, var decision) && which.test(decision.event())) {
                return at;
            }
        }
        return null;
    }

    // ---- guests

    private void placed(String id, String expected) {
        String actual = run.runner(Translation.guest(id)).orElse(null);
        if (expected != null && actual != null && isFree(id, expected) && priority(id, actual) == priority(id, expected)) {
            require(actual.equals(expected) || !run.state().node(actual).maintenance(),
                    id + " runs on " + actual + ", expected a node such as " + expected);
        } else {
            require(Objects.equals(actual, expected), id + " runs on " + actual + ", expected " + expected);
        }
    }

    /** Whether the manager chose that node, or chose to move other guests instead. The way back to a drained node is no choice. */
    private boolean isFree(String id, String expected) {
        Map<String, String> decidedBy = scenario.expected().decidedBy();
        Scenario.Scheduler scheduler = scenario.scheduler();
        boolean choosesWhoMoves = scheduler != null && (scheduler.onStart() || scheduler.balancing() != null) || translation.beginsMisplaced();
        boolean returns = scenario.services().containsKey(id) && scenario.services().get(id).node().equals(expected)
                && (scenario.policy() == ShutdownPolicy.MIGRATE
                        || scenario.timeline().stream().anyMatch(step -> step.verb().equals("maintenance_off")));
        return switch (decidedBy.getOrDefault(id, "unmoved")) {
            case "manager" -> !returns;
            case "unmoved" -> choosesWhoMoves && decidedBy.containsValue("manager");
            default -> false;
        };
    }

    private int priority(String id, String node) {
        return translation.ruleOf(id).map(rule -> rule.nodes().getOrDefault(node, -1)).orElse(0);
    }

    private void kept(Scenario.Affinity rule) {
        List<String> nodes = rule.services().stream().flatMap(id -> run.runner(Translation.guest(id)).stream()).toList();
        require(Translation.keeps(rule, nodes), rule.services() + " run on " + nodes);
    }

    /** The two weigh processor and memory differently, so the busiest node may have a tenth more. */
    private void peakIsNoWorse() {
        double expected = peak(scenario.expected().placement()::get);
        double actual = peak(id -> run.runner(Translation.guest(id)).orElse(null));
        require(actual <= 1.1 * expected, "the busiest node has a load of %.3f, expected %.3f".formatted(actual, expected));
    }

    private double peak(UnaryOperator<String> placement) {
        Map<String, Double> loads = new HashMap<>();
        for (String id : scenario.expected().placement().keySet()) {
            if (placement.apply(id) instanceof String node && run.state().guests().get(Translation.guest(id)) instanceof GuestState guest) {
                loads.merge(node, load(guest.demand(), scenario.scheduler().nodes().get(node)), Double::sum);
            }
        }
        return loads.values().stream().reduce(0.0, Math::max);
    }

    /** The mean of the shares of processor and memory. It is computed here, so that a mistake in the product's does not cancel out. */
    private static double load(Usage guest, Usage node) {
        return 0.5 * guest.milliCpus() / node.milliCpus() + 0.5 * guest.memoryBytes() / node.memoryBytes();
    }

    private void inState(String id, String expected) {
        GuestState guest = run.state().guests().get(Translation.guest(id));
        boolean managed = guest != null && !guest.removing();
        boolean expectedManaged = scenario.expected().managed().getOrDefault(id, true);
        require(managed == expectedManaged, id + " is " + (managed ? "" : "not ") + "managed");
        List<String> words = StateWords.of(run.state(), guest);
        require(expected == null ? words.isEmpty() : words.contains(expected),
                id + " is " + (words.isEmpty() ? null : words.getFirst()) + ", expected " + expected);
    }

    /** Where the choice was free it must not crowd a node more than expected. */
    private void loadIsNoWorse() {
        Map<String, Integer> expected = new HashMap<>();
        Map<String, Integer> actual = new HashMap<>();
        scenario.expected().placement().forEach((id, node) -> {
            if (node != null) {
                expected.merge(node, 1, Integer::sum);
            }
            run.runner(Translation.guest(id)).ifPresent(here -> actual.merge(here, 1, Integer::sum));
        });
        require(most(actual) <= most(expected), "the guests run as " + actual + ", expected no more on one than " + expected);
    }

    private static int most(Map<String, Integer> load) {
        return load.values().stream().mapToInt(Integer::intValue).max().orElse(0);
    }
}
