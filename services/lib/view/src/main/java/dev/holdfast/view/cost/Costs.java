package dev.holdfast.view.cost;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.PromiseFindings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.readiness.FailoverForecast;
import dev.holdfast.core.readiness.FailoverForecast.Gap;
import dev.holdfast.core.readiness.NodeChecks;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.view.cost.Plan.Effect;
import dev.holdfast.view.cost.Plan.Ending;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Works out what an act would cost. {@link DryRun} says which guests the cluster would stop, and
 * {@link FailoverForecast} which of them find a node.
 */
public final class Costs {

    private final CostFacts facts;
    private final ClusterState before;
    private final Plan plan;
    private final ReplicaAges ages;
    private final Map<String, String> ends = new TreeMap<>();
    private final Map<String, String> stays = new TreeMap<>();
    private final Set<Ending> endings = EnumSet.noneOf(Ending.class);

    private Costs(CostFacts facts, Plan plan) {
        this.facts = facts;
        this.before = NodeChecks.aged(facts.state(), facts.clocks());
        this.plan = plan;
        this.ages = new ReplicaAges(facts);
    }

    /** The cost of that act on these facts. Changes nothing, and reads no clock. */
    public static Cost of(CostFacts facts, Plan plan) {
        return facts.state().settings() == null ? Cost.NONE : new Costs(facts, plan).cost();
    }

    private Cost cost() {
        DryRun run = plan.request() == null ? null : DryRun.of(before, Arrival.cold(plan.request()));
        // A node that is not live cannot be drained, and is stopped all the same.
        boolean isRefusedByCluster = run != null && plan.effect() != Effect.STOP && run.isRefused();
        Map<String, String> unprotected =
                isRefusedByCluster ? new TreeMap<>() : follow(run == null ? before : after(run));
        Votes votes = Votes.without(facts, plan.nodes());
        boolean takesVote = plan.effect().takesVotes() && plan.nodes().stream().anyMatch(this::mayVote);
        boolean losesQuorum = takesVote && votes.spare() < 0;
        if (losesQuorum) {
            before.guests().values().stream()
                    .filter(this::isInService)
                    .filter(guest -> guest.runners().stream()
                            .noneMatch(runner -> before.node(runner.node()).isDisarmed()
                                    && !plan.nodes().contains(runner.node())))
                    .forEach(guest -> withoutQuorum(guest, votes, unprotected));
        }
        stays.keySet().removeAll(ends.keySet());
        unprotected.keySet().removeIf(guest -> ends.containsKey(guest) || stays.containsKey(guest));
        return new Cost(
                items(ends),
                items(stays),
                isRefusedByCluster ? List.of() : restarts(),
                items(unprotected),
                losesQuorum,
                takesVote ? sentence(votes) : reminder(votes),
                !plan.meant().containsAll(endings),
                isRefusedByCluster);
    }

    private List<Cost.Item> restarts() {
        if (plan.request() instanceof OperatorCommand.Switchover move) {
            return move.cold() || move.live() ? List.of() : Restarts.of(before, List.of(move.guest()), move.to());
        }
        boolean drains = plan.effect() == Effect.CLOSE
                || plan.effect() == Effect.TEST
                || plan.effect() == Effect.STOP && givesGuestsAway();
        List<String> leaving = before.guests().values().stream()
                .filter(guest ->
                        drains && guest.isWanted() && plan.nodes().stream().anyMatch(guest::mayRunOn))
                .map(GuestState::name)
                .filter(guest -> !ends.containsKey(guest) && !stays.containsKey(guest))
                .toList();
        return Restarts.of(before, leaving, null);
    }

    /** The act is refused for a guest on promises too: the next fault ends it. */
    private void withoutQuorum(GuestState guest, Votes votes, Map<String, String> unprotected) {
        boolean hasGuard = !guest.runners().isEmpty()
                && guest.runners().stream()
                        .map(Runner::node)
                        .allMatch(node -> plan.nodes().contains(node)
                                ? plan.effect() != Effect.CUT
                                : votes.guards().contains(node));
        if (hasGuard && votes.areEnoughForPromises()) {
            unprotected.put(guest.name(), "without the quorum it runs on promises, and nothing restarts it");
            endings.add(Ending.QUORUM);
        } else {
            end(guest, Ending.QUORUM, "no guest runs without the quorum");
        }
    }

    /** Follows each guest to where it would go. Returns those that are unprotected there. */
    private Map<String, String> follow(ClusterState after) {
        LostProtection protection = new LostProtection(before, away(before), ages);
        if (plan.effect() == Effect.FORGET) {
            return protection.lostWith(plan.nodes());
        }
        Set<String> away = away(after);
        away.addAll(plan.nodes());
        List<Gap> gaps = FailoverForecast.of(after, away);
        Map<String, Gap> stranded = new HashMap<>();
        gaps.stream()
                .filter(gap -> away.contains(gap.node()) && gap.isCertain())
                .forEach(gap -> stranded.put(gap.guest(), gap));
        for (GuestState guest : after.guests().values()) {
            Gap gap = stranded.get(guest.name());
            if (plan.nodes().stream().anyMatch(node -> runsOn(guest, node))) {
                leave(guest, gap, away);
            } else if (gap != null && guest.phase() instanceof GuestPhase.Stopping && protection.couldLeave(gap)) {
                end(guest, Ending.NO_NODE, "it is moving, and " + noNode(gap));
            }
        }
        return protection.lost(after, away, gaps);
    }

    /** @param gap null if a node can take the guest */
    private void leave(GuestState guest, Gap gap, Set<String> away) {
        String node = guest.runners().getFirst().node();
        boolean goes = plan.effect() == Effect.STOP || plan.effect() == Effect.CUT;
        if (!guest.isWanted() && goes) {
            end(guest, Ending.WITH_NODE, "it is ignored, and does not leave " + node);
        } else if (!guest.isWanted()) {
            stays.put(guest.name(), "it is ignored");
        } else if (plan.effect() == Effect.STOP && !givesGuestsAway()) {
            end(guest, Ending.WITH_NODE, "it stops with " + node);
        } else if (gap != null && (plan.effect() == Effect.CUT || guest.phase() instanceof GuestPhase.Stopping)) {
            end(guest, Ending.NO_NODE, noNode(gap));
        } else if (gap != null) {
            stays.put(guest.name(), noNode(gap));
        } else if (plan.effect() == Effect.CUT) {
            ages.tooOld(before, guest, away).ifPresent(reason -> end(guest, Ending.NO_NODE, reason));
        }
    }

    private boolean givesGuestsAway() {
        return plan.request() instanceof OperatorCommand.ShutdownNode drain
                && drain.policy().resolved(drain.reboot()) != ShutdownPolicy.FREEZE;
    }

    private ClusterState after(DryRun run) {
        return plan.request() instanceof OperatorCommand.Switchover move
                ? Arrival.after(run, move.guest())
                : run.after();
    }

    /** The first reason stands. */
    private void end(GuestState guest, Ending ending, String reason) {
        if (ends.putIfAbsent(guest.name(), reason) == null) {
            endings.add(ending);
        }
    }

    private Set<String> away(ClusterState state) {
        Set<String> away = new HashSet<>(facts.silent());
        state.nodes().values().stream().filter(node -> node.closed() != null).forEach(node -> away.add(node.name()));
        return away;
    }

    private boolean runsOn(GuestState guest, String node) {
        return guest.mayRunOn(node) && before.node(node).isLive() && isInService(guest);
    }

    /** Whether it runs or is about to, and nobody has asked for its end. */
    private boolean isInService(GuestState guest) {
        if (guest.runners().isEmpty()) {
            return guest.isWanted() && guest.waiting() == null;
        }
        boolean isFrozen = before.node(guest.runners().getFirst().node()).shutdown() == ShutdownPolicy.FREEZE;
        return guest.requested() == RequestedState.IGNORED || guest.isWanted() && !isFrozen;
    }

    /** The broker of a node may vote although its heartbeats have ended. */
    private boolean mayVote(String node) {
        return before.isVoter(node) && before.node(node).liveness() != Liveness.STOPPED;
    }

    private String sentence(Votes votes) {
        String without = "Without " + String.join(", ", new TreeSet<>(plan.nodes())) + ", " + votes.says();
        if (votes.spare() < 0) {
            return without + ", and the quorum is lost.";
        }
        String quorum = votes.spare() == 0 ? " The quorum is lost if one more fails." : "";
        String promises = margin(votes)
                .map(margin -> " " + Character.toUpperCase(margin.charAt(0)) + margin.substring(1) + ".")
                .orElse("");
        return quorum.isEmpty() && promises.isEmpty() ? "" : without + "." + promises + quorum;
    }

    /** A node in maintenance still votes and promises, but is often switched off next. */
    private String reminder(Votes votes) {
        boolean isNeededForPromises = plan.effect() == Effect.CLOSE
                && plan.nodes().stream().anyMatch(this::mayVote)
                && margin(votes).isPresent()
                && votes.left() <= GuardLease.promisesNeeded(votes.voters() - 1);
        return isNeededForPromises ? "Keep " + String.join(", ", plan.nodes()) + " running. " + sentence(votes) : "";
    }

    private Optional<String> margin(Votes votes) {
        return PromiseFindings.margin(votes.voters(), votes.left()).filter(_ -> PromiseFindings.areExchanged(before));
    }

    private static String noNode(Gap gap) {
        return "no node can take over from " + gap.node() + " (" + String.join(", ", gap.reasons()) + ")";
    }

    private static List<Cost.Item> items(Map<String, String> reasons) {
        return reasons.entrySet().stream()
                .map(entry -> new Cost.Item(entry.getKey(), entry.getValue()))
                .toList();
    }
}
