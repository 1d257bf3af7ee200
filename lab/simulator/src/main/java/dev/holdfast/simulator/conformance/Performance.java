package dev.holdfast.simulator.conformance;

import dev.holdfast.core.decide.membership.Departure;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** One scenario played: what a person would do besides, such as waiting for a node to be free, is done here. */
final class Performance {

    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration SETTLES_WITHIN = Duration.ofSeconds(15);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration OFF_FOR = Duration.ofSeconds(40);
    private static final int ALWAYS = 1_000_000;

    /** Done as soon as something is so, or at a time at the latest. */
    private record Errand(BooleanSupplier due, Duration latest, Runnable act) {}

    private final Scenario scenario;
    private final Translation translation;
    private final ScriptedRun run;
    private final Map<String, Scenario.Service> services;
    private final Map<String, Usage> used = new HashMap<>();
    private final List<Errand> errands = new ArrayList<>();

    Performance(Scenario scenario) {
        this.scenario = scenario;
        this.translation = new Translation(scenario);
        this.services = new HashMap<>(scenario.services());
        this.run = new ScriptedRun(new Setting(
                scenario.nodes(), Timing.CAREFUL, ClusterSettings.COLD_START_WAIT, scenario.manager(), 1));
    }

    /**
     * Plays it to its end.
     *
     * @throws dev.holdfast.simulator.invariant.Violation if an invariant does not hold
     */
    ScriptedRun play() {
        Scenario.Scheduler scheduler = scenario.scheduler();
        if (scheduler != null) {
            scheduler.nodes().forEach((node, size) -> run.act(new Action.HostIs(node, size, UpsStatus.NONE)));
            errand(() -> run.state().hasRules(RulesVersion.V3), scenario.end(), () -> ask(new OperatorCommand.SetBalancing(scheduler.balancing())));
        }
        scenario.services().forEach((id, service) -> errand(
                () -> run.now().compareTo(SETTLES_WITHIN) > 0 && isThere(service.node()), scenario.end(),
                () -> add(id, service, false)));
        List<Scenario.Step> left = new ArrayList<>(scenario.timeline());
        while (run.now().compareTo(scenario.end()) < 0) {
            while (!left.isEmpty() && left.getFirst().at().compareTo(run.now()) <= 0) {
                perform(left.removeFirst());
            }
            runErrands();
            run.runUntil(run.now().plus(ROUND));
        }
        run.end();
        return run;
    }

    private void errand(BooleanSupplier due, Duration latest, Runnable act) {
        errands.add(new Errand(due, latest, act));
    }

    private void runErrands() {
        for (Errand errand : List.copyOf(errands)) {
            if (errand.due().getAsBoolean() || errand.latest().compareTo(run.now()) <= 0) {
                errands.remove(errand);
                errand.act().run();
            }
        }
    }

    private boolean isThere(String node) {
        return run.state().settings() != null && run.state().node(node).isLive()
                && (scenario.scheduler() == null || run.state().plans().hosts().size() >= run.state().liveVoters());
    }

    /** It is declared, sent to its node, and only then started if it is to be. Rules between guests come once it is there. */
    private void add(String id, Scenario.Service service, boolean runsAlready) {
        String guest = Translation.guest(id);
        if (service.failingStarts() > 0) {
            run.act(new Action.FailStarts(guest, service.failOnlyOn(), service.failingStarts()));
        }
        if (service.unstoppable()) {
            run.act(new Action.FailStops(guest, ALWAYS));
        }
        run.act(new Action.FailMoves(guest, service.failingMoves()));
        boolean goesAnywhere = !runsAlready && scenario.scheduler() != null && scenario.scheduler().onStart();
        GuestSpec spec = sized(id, translation.spec(id, service));
        run.act(new Action.Declare(goesAnywhere ? translation.withAffinity(id, spec) : spec));
        errand(() -> run.state().guests().containsKey(guest), scenario.end(), () -> {
            if (!goesAnywhere) {
                ask(new OperatorCommand.Switchover(guest, service.node()));
            }
            if (service.state() == RequestedState.STARTED) {
                ask(new OperatorCommand.RequestStart(guest));
            }
        });
        change(guest, SETTLES_WITHIN, declared -> translation.withAffinity(id, declared));
    }

    private GuestSpec sized(String id, GuestSpec spec) {
        Scenario.Scheduler scheduler = scenario.scheduler();
        if (scheduler != null && scheduler.used() != null) {
            run.act(new Action.Uses(spec.name(), used.computeIfAbsent(id, _ -> scheduler.used().getOrDefault(id, Scenario.Scheduler.USED))));
        }
        return scheduler == null ? spec : Translation.withSize(spec, scheduler.declared().getOrDefault(id, Scenario.Scheduler.DECLARED));
    }

    /** As 'guest set' does it, after that time. */
    private void change(String name, Duration after, UnaryOperator<GuestSpec> change) {
        errand(() -> false, run.now().plus(after), () -> Optional.ofNullable(run.state().guests().get(name))
                .filter(guest -> !change.apply(guest.spec()).equals(guest.spec()))
                .ifPresent(guest -> run.act(new Action.Declare(change.apply(guest.spec()).with(GuestSpec::requestedState, guest.requested())))));
    }

    private void ask(OperatorCommand.Request request) {
        run.act(new Action.Ask(request));
    }

    private void perform(Scenario.Step step) {
        switch (step.verb()) {
            // Holdfast has no rounds, no locks and no agent beside the node, and its rules do not depend on versions.
            case "delay", "skip_rounds", "restart_agent", "set_node_version", "lock_service" -> { }
            case "disarm" -> errand(() -> run.state().nodes().values().stream().allMatch(node -> node.isLive() || !node.mayRunWhatItNames()),
                    scenario.end(), () -> ask(new OperatorCommand.Disarm(Duration.ofDays(1))));
            case "arm" -> arm();
            case "manager_daemon_stop" -> run.act(new Action.StoreFails(step.text("node")));
            case "maintenance_off" -> ask(new OperatorCommand.EndMaintenance(step.text("node")));
            case "set_static_stats" -> change(guest(step), ROUND.multipliedBy(3),
                    spec -> Translation.withSize(spec, step.usage("maxcpu", "maxmem_mib", Usage.declared(spec))));
            case "set_dynamic_stats" -> Optional.ofNullable(used.computeIfPresent(step.text("sid"), (_, old) -> step.usage("cpu", "mem_mib", old)))
                    .ifPresent(usage -> run.act(new Action.Uses(guest(step), usage)));
            case "power_on" -> {
                run.act(new Action.PowerOn(step.text("node")));
                run.act(new Action.Heal(step.text("node")));
            }
            case "power_off" -> run.act(new Action.PowerOff(step.text("node")));
            case "network_off" -> run.act(new Action.Cut(step.text("node")));
            case "network_on" -> run.act(new Action.Heal(step.text("node")));
            case "store_fault" -> run.act(step.flag("failing")
                    ? new Action.StoreFails(step.text("node"))
                    : new Action.StoreWorks(step.text("node")));
            case "maintenance_on" -> ask(new OperatorCommand.BeginMaintenance(step.text("node")));
            case "shutdown" -> shutDown(step.text("node"), false);
            case "reboot" -> shutDown(step.text("node"), true);
            case "set_requested_state" -> ask(Translation.request(guest(step), state(step)));
            case "stop" -> ask(new OperatorCommand.RequestStop(guest(step)));
            case "migrate", "relocate", "move_outside_ha" -> ask(new OperatorCommand.Switchover(guest(step), step.text("target")));
            case "delete_service" -> ask(new OperatorCommand.RemoveGuest(guest(step), true));
            case "add_service" -> addService(step);
            default -> throw new IllegalArgumentException("no verb '" + step.verb() + "'");
        }
    }

    /** The person confirms which nodes are off. */
    private void arm() {
        ask(new OperatorCommand.Arm());
        scenario.nodes().stream().filter(node -> !run.isOn(node) && run.state().node(node).mayRunWhatItNames())
                .forEach(node -> ask(new OperatorCommand.ConfirmOff(node)));
    }

    private static String guest(Scenario.Step step) {
        return Translation.guest(step.text("sid"));
    }

    private static RequestedState state(Scenario.Step step) {
        return RequestedState.valueOf(step.text("state").toUpperCase(Locale.ROOT));
    }

    private void addService(Scenario.Step step) {
        Scenario.Service service = services.getOrDefault(
                step.text("sid"),
                new Scenario.Service(step.text("node"), state(step), 1, 1, true, 0, null, 0, false));
        add(step.text("sid"), service, Boolean.TRUE.equals(step.args().get("already_running")));
    }

    /** As 'node stop' does it: asks, waits until nothing holds the node or patience ends, stops the services, switches off. */
    private void shutDown(String node, boolean reboot) {
        int before = leaving(node);
        ask(new OperatorCommand.ShutdownNode(node, scenario.policy(), reboot));
        boolean movesFail = services.values().stream().anyMatch(service -> service.failingMoves() > 0);
        Duration latest = movesFail ? scenario.end() : run.now().plus(PATIENCE);
        errand(() -> leaving(node) > before && Departure.holding(run.state(), node).isEmpty(), latest, () -> {
            run.act(new Action.Stop(node));
            errand(() -> run.isStopped(node), run.now().plus(PATIENCE), () -> switchOff(node, reboot));
        });
    }

    private int leaving(String node) {
        return (int) run.decided(NodeEvent.NodeShuttingDown.class).stream()
                .filter(event -> event.node().equals(node)).count();
    }

    private void switchOff(String node, boolean reboot) {
        run.act(new Action.PowerOff(node));
        if (reboot) {
            errand(() -> false, run.now().plus(OFF_FOR), () -> run.act(new Action.PowerOn(node)));
        }
    }
}
