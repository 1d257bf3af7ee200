package dev.holdfast.core.model.mirror;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.mirror.Delivery;
import dev.holdfast.core.mirror.MirrorAction;
import dev.holdfast.core.mirror.MirrorDuty;
import dev.holdfast.core.mirror.MirrorFacts;
import dev.holdfast.core.mirror.MirrorFacts.LinkStatus;
import dev.holdfast.core.mirror.MirrorOwner;
import dev.holdfast.core.mirror.MirrorState;
import dev.holdfast.core.mirror.MirrorState.Link;
import dev.holdfast.core.mirror.Mirroring;
import dev.holdfast.core.model.Model;
import dev.holdfast.core.state.ClusterState;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Rules M2, M10 and M11, with the product's {@link Mirroring}. Its service may restart at any moment while the mirror process goes on.
 * Links and that process may fail, the mirror may be asked to leave its node, reports reach the log late or never, and the service
 * reads the log late.
 */
@NullMarked
final class MirrorModel implements Model<MirrorModel.World> {
    /** The clause that is left out. */
    enum Mistake {
        NONE,
        /** M10: a restarted service adopts the link that the log names, and ends any other. */
        ADOPTS_BESIDE_ANOTHER_LINK,
        /** M10: a restarted service ends the links that it finds. */
        RESTART_RELEASES,
        /** M11: the old link ends when the next one is reported. */
        OLD_LINK_ENDS_AT_THE_REPORT
    }

    enum Condition {
        SYNCING,
        SYNCED,
        FAILED
    }

    /** @param serves false from the death of the process until the service has a relay served again */
    record Relay(Map<Link, Condition> links, boolean serves) {
        Relay with(Link link, @Nullable Condition condition) {
            Map<Link, Condition> next = new HashMap<>(links);
            next.compute(link, (_, _) -> condition);
            return new Relay(next, serves);
        }
    }

    /**
     * @param read what the service has read of the record
     * @param incomplete generations that lack a write which the machine saw done
     */
    record Log(Mirror recorded, Mirror read, Set<Mirror> reports, Set<Long> incomplete) {}

    record World(MirrorDuty duty, Relay relay, Log log, boolean isDrained, int faults, int restarts) {
        World with(Relay next) {
            return new World(duty, next, log, isDrained, faults, restarts);
        }

        World with(Log next) {
            return new World(duty, relay, next, isDrained, faults, restarts);
        }

        World afterFault() {
            return new World(duty, relay, log, isDrained, faults + 1, restarts);
        }
    }

    private final Mistake mistake;
    private final int mostFaults;
    private final int mostRestarts;
    private final MirrorOwner owner = MirrorOwner.inSync();
    private final ClusterState usual = owner.cluster.state();
    private final ClusterState drained;

    MirrorModel(Mistake mistake, int mostFaults, int mostRestarts) {
        this.mistake = mistake;
        this.mostFaults = mostFaults;
        this.mostRestarts = mostRestarts;
        owner.cluster.ask(new OperatorCommand.BeginMaintenance(owner.node()));
        this.drained = owner.cluster.state();
    }

    @Override
    public Collection<World> beginnings() {
        Mirror first = owner.duty.lastReport();
        Relay relay = new Relay(Map.of(owner.duty.state().openLink().orElseThrow(), Condition.SYNCED), true);
        return List.of(new World(owner.duty, relay, new Log(first, first, Set.of(), Set.of()), false, 0, 0));
    }

    @Override
    public void steps(World world, Model.Steps<World> steps) {
        steps.to("the service decides", decide(world));
        steps.to(
                "the mirror's node is drained",
                new World(world.duty(), world.relay(), world.log(), true, world.faults(), world.restarts()));
        logSteps(world, steps);
        relaySteps(world, steps);
        if (world.restarts() < mostRestarts) {
            steps.to("the service restarts", restart(world));
        }
    }

    private void logSteps(World world, Model.Steps<World> steps) {
        Log log = world.log();
        steps.to(
                "the service reads the log",
                world.with(new Log(log.recorded(), log.recorded(), log.reports(), log.incomplete())));
        for (Mirror report : log.reports()) {
            Set<Mirror> later = log.reports().stream()
                    .filter(other -> other.isAfter(report))
                    .collect(Collectors.toSet());
            steps.to("a report is recorded", world.with(new Log(report, log.read(), later, log.incomplete())));
        }
    }

    private void relaySteps(World world, Model.Steps<World> steps) {
        Relay relay = world.relay();
        if (relay.serves() && !relay.links().containsValue(Condition.FAILED)) {
            steps.to("a write is done", write(world));
        }
        relay.links().forEach((link, condition) -> {
            if (condition == Condition.SYNCING) {
                steps.to("a snapshot arrives", world.with(relay.with(link, Condition.SYNCED)));
            }
            if (condition != Condition.FAILED && world.faults() < mostFaults) {
                steps.to(
                        "a link fails",
                        world.with(relay.with(link, Condition.FAILED)).afterFault());
            }
        });
        if (relay.serves() && world.faults() < mostFaults) {
            steps.to(
                    "the mirror process dies",
                    world.with(new Relay(Map.of(), false)).afterFault());
        }
    }

    private static World write(World world) {
        Log log = world.log();
        Set<Long> incomplete = Stream.concat(Stream.of(log.recorded()), log.reports().stream())
                .filter(mirror -> mirror.stage() == Mirror.Stage.IN_SYNC)
                .map(Mirror::generation)
                .filter(generation ->
                        world.relay().links().keySet().stream().noneMatch(link -> link.generation() == generation))
                .collect(Collectors.toCollection(HashSet::new));
        incomplete.addAll(log.incomplete());
        return world.with(new Log(log.recorded(), log.read(), log.reports(), incomplete));
    }

    private World restart(World world) {
        Log log = world.log();
        Relay relay = world.relay();
        for (Link link : world.relay().links().keySet()) {
            boolean isOther = link.generation() != log.recorded().generation();
            if (mistake == Mistake.RESTART_RELEASES || mistake == Mistake.ADOPTS_BESIDE_ANOTHER_LINK && isOther) {
                relay = relay.with(link, null);
            }
        }
        return new World(
                MirrorDuty.of(world.duty().run(), null),
                relay,
                new Log(log.recorded(), log.recorded(), log.reports(), log.incomplete()),
                world.isDrained(),
                world.faults(),
                world.restarts() + 1);
    }

    private World decide(World world) {
        Mirroring.Step step = Mirroring.decide(world.duty(), facts(world), owner.now.plusSeconds(world.restarts()));
        Relay relay = world.relay();
        Log log = world.log();
        Set<Mirror> reports = new HashSet<>(log.reports());
        for (MirrorAction action : step.actions()) {
            switch (action) {
                case MirrorAction.Connect connect ->
                    relay = new Relay(relay.links(), true).with(connect.link(), Condition.SYNCING);
                case MirrorAction.ConnectNext(Link link) ->
                    relay = relay.serves() ? relay.with(link, Condition.SYNCING) : relay;
                case MirrorAction.Disconnect(Link link) -> relay = relay.with(link, null);
                case MirrorAction.Release _ -> relay = new Relay(Map.of(), true);
                case MirrorAction.Report(Mirror mirror) -> reports.add(mirror);
                default -> {}
            }
        }
        if (mistake == Mistake.OLD_LINK_ENDS_AT_THE_REPORT
                && step.duty().state() instanceof MirrorState.Switching switching) {
            relay = relay.with(switching.link(), null);
        }
        reports.removeIf(report -> !report.isAfter(log.recorded()));
        Log next = new Log(log.recorded(), log.read(), reports, log.incomplete());
        return new World(step.duty(), relay, next, world.isDrained(), world.faults(), world.restarts());
    }

    private MirrorFacts facts(World world) {
        ClusterState state = world.isDrained() ? drained : usual;
        MirrorState own = world.duty().state();
        return new MirrorFacts(
                Objects.requireNonNull(state.guests().get("db"))
                        .edited(edit -> edit.mirror = world.log().read()),
                new MirrorFacts.Others(state.nodes().values(), state.guests().values(), owner.replicated, Set.of()),
                MirrorFacts.Here.AT_WORK,
                new MirrorFacts.Machine(true, true, false, world.relay().serves()),
                MirrorFacts.Volume.SOUND,
                statusOf(own.presentLink(), world.relay()),
                statusOf(own.nextLink(), world.relay()),
                List.copyOf(world.relay().links().keySet()),
                owner.handover);
    }

    private LinkStatus statusOf(Optional<Link> link, Relay relay) {
        return switch (link.map(relay.links()::get).orElse(Condition.FAILED)) {
            case SYNCING -> new LinkStatus(null, false, null, 0, Delivery.SENDING);
            case SYNCED -> owner.link;
            case FAILED -> LinkStatus.failed("no answer");
        };
    }

    @Override
    public @Nullable String violation(World world) {
        if (world.duty().state() instanceof MirrorState.Alone
                && !world.relay().links().isEmpty()) {
            return "writes wait for a link that nobody tends";
        }
        Mirror recorded = world.log().recorded();
        if (recorded.stage() != Mirror.Stage.IN_SYNC) {
            boolean hadNoFault = world.faults() == 0 && (world.restarts() == 0 || !world.isDrained());
            return hadNoFault ? "the machine has no mirror, though it only moved, or its service only restarted" : null;
        }
        return world.log().incomplete().contains(recorded.generation())
                ? "the log counts on a mirror that lacks a write"
                : null;
    }

    @Override
    public String describe(World world) {
        return world.duty().state() + " " + world.relay() + " " + world.log();
    }
}
