package dev.holdfast.core.decide.promise;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.GuestService;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.decide.membership.Silence;
import dev.holdfast.core.decide.membership.Testimony;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Rule V7: a fence costs an outage and data, so the promises to a silent node end only if that helps a guest.
 *
 * <pre>
 * the node has                 its promises end
 * no guest                     after 30 s, or 2 minutes while its services restart
 * only guests that serve       never
 * no guest that serves         at once, if one of them can start elsewhere
 * guests of both kinds         after 30 s, if also each that serves can start elsewhere and loses at most 2 minutes
 * </pre>
 *
 * <p>The promises come back if that no longer holds while the node's guard still asks, unless a person has ended them.
 */
@NullMarked
public final class PromiseEnds {

    /** From the decision until the guards have heard of it. */
    private static final Duration DELIVERY = Duration.ofSeconds(2);

    private static final int MOST_NAMED = 20;

    private PromiseEnds() {}

    public static void run(Turn turn) {
        for (NodeState node : turn.state().nodes().values()) {
            boolean isSilent =
                    !node.isLive() && node.liveness() != Liveness.ABSENT && node.liveness() != Liveness.FENCED;
            if (isSilent && !isDisarmed(turn.state(), node) && !node.endedByHand()) {
                judge(turn, node);
            }
        }
    }

    private static boolean isDisarmed(ClusterState state, NodeState node) {
        return node.isDisarmed() || state.settings().disarmed();
    }

    private static void judge(Turn turn, NodeState node) {
        ClusterState state = turn.state();
        if (PromiseRules.hearing(state, node.name()).isEmpty()) {
            return;
        }
        if (!node.promisesEnded()) {
            reasonToEnd(turn, node, node.silence().plus(DELIVERY))
                    .ifPresent(reason -> turn.decide(
                            Rule.PROMISES,
                            Testimony.of(state, node),
                            reason,
                            text -> new NodeEvent.PromisesEnded(node.name(), node.incarnation(), text, false)));
        } else if (state.hasRules(RulesVersion.V5)
                && reasonToEnd(turn, node, Duration.ZERO).isEmpty()) {
            turn.decide(Rule.PROMISES, new NodeEvent.PromisesRestored(node.name(), node.incarnation()));
        }
    }

    /** @param runsFor how much longer the guests would run */
    private static Optional<Reason> reasonToEnd(Turn turn, NodeState node, Duration runsFor) {
        ClusterState state = turn.state();
        if (!state.hasRules(RulesVersion.V5) || node.liveness() != Liveness.SUSPECT) {
            return PromiseRules.overdue(state, node);
        }
        SortedMap<String, GuestService> guests = GuestService.on(state, node);
        if (guests.isEmpty()) {
            return PromiseRules.overdue(state, node);
        }
        List<String> serving = names(guests, GuestService::mayServe);
        List<String> needy = names(guests, GuestService::needsFailover);
        // The services are back within seconds as a rule, and then restart a guest where it is.
        boolean mayWait = !serving.isEmpty() || guests.containsValue(GuestService.PENDING);
        Duration wait = mayWait ? PromiseRules.WITHOUT_HEARTBEATS : Duration.ZERO;
        if (needy.isEmpty() || !PromiseRules.isSilentFor(state, node, wait) || !canBeFenced(state, node)) {
            return Optional.empty();
        }
        // Spares the trial for as long as a person is awaited. Services that run may still replicate.
        boolean areCopiesOld = PromiseRules.isSilentFor(state, node, GuestService.MOST_LOSS)
                && !PromiseRules.servicesOf(state, node).equals(Optional.of(ServicesState.RUNNING));
        if (areCopiesOld && serving.stream().anyMatch(guest -> !isMirrored(state, guest))) {
            return Optional.empty();
        }
        FailoverTrial trial = new FailoverTrial(turn, node, runsFor);
        if (!serving.stream().allMatch(guest -> survives(trial, guest))) {
            return Optional.empty();
        }
        return needy.stream()
                .filter(guest -> trial.target(guest).isPresent())
                .findFirst()
                .map(guest -> Reason.of(
                        "guest-needs-failover",
                        "guest %s can start elsewhere, and %s",
                        guest,
                        Objects.requireNonNull(guests.get(guest)).reason()));
    }

    private static List<String> names(SortedMap<String, GuestService> guests, Predicate<GuestService> which) {
        return guests.entrySet().stream()
                .filter(guest -> which.test(guest.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isMirrored(ClusterState state, String name) {
        return state.guests().get(name) instanceof GuestState guest
                && guest.completeMirror().isPresent();
    }

    private static boolean survives(FailoverTrial trial, String guest) {
        return trial.target(guest).isPresent()
                && trial.loss(guest)
                        .filter(loss -> loss.compareTo(GuestService.MOST_LOSS) <= 0)
                        .isPresent();
    }

    /** A witness that has fallen silent itself never releases the node. With three voters nobody is left to suspect it. */
    private static boolean canBeFenced(ClusterState state, NodeState node) {
        Predicate<NodeState> stillWrites = witness -> witness.isLive()
                && Testimony.missedBy(state, witness, state.settings().suspectRounds()) == 0;
        return Testimony.provenBy(state, node, Duration.ZERO, stillWrites) >= Majority.WITNESSES;
    }

    /** A person gives the node up. The answer says what that costs. */
    public static Answer byHand(Turn turn, NodeState node, String who, boolean force) {
        ClusterState state = turn.state();
        Optional<Reason> refusal = refusalByHand(state, node);
        if (refusal.isPresent()) {
            return Answer.no(refusal.get());
        }
        SortedMap<String, GuestService> guests = GuestService.on(state, node);
        FailoverTrial trial = new FailoverTrial(turn, node, node.silence().plus(DELIVERY));
        List<String> stranded = names(guests, GuestService::mayServe).stream()
                .filter(guest -> trial.target(guest).isEmpty())
                .toList();
        if (!stranded.isEmpty() && !force) {
            return Answer.no(Reason.of(
                    "ends-serving-guests",
                    "guests that serve would end and not start again: %s. To end them all the same, add --force",
                    outcomes(trial, stranded)));
        }
        turn.decide(
                Rule.OPERATOR,
                Testimony.of(state, node),
                Reason.of("ended-by-hand", "%s has ended them", who),
                text -> new NodeEvent.PromisesEnded(node.name(), node.incarnation(), text, true));
        return Answer.yes(Reason.of(
                "promises-ended",
                "%s gets no more promises, and is fenced in about %s s unless it sends a heartbeat first. Then %s",
                node.name(),
                Silence.untilFenced(state, node).toSeconds() + 1,
                guests.isEmpty()
                        ? Reason.of("no-guest-ends", "no guest ends")
                        : outcomes(trial, List.copyOf(guests.keySet()))));
    }

    private static Optional<Reason> refusalByHand(ClusterState state, NodeState node) {
        if (!state.hasRules(RulesVersion.V5)) {
            return Optional.of(
                    Reason.of("promises-end-by-time", "until 'schemas register' is run, promises end by themselves"));
        }
        if (node.liveness() != Liveness.SUSPECT
                || PromiseRules.hearing(state, node.name()).isEmpty()) {
            return Optional.of(Reason.of(
                    "not-on-promises",
                    "%s does not run on promises: it is %s",
                    node.name(),
                    node.liveness().word()));
        }
        if (isDisarmed(state, node)) {
            return Optional.of(
                    Reason.of("needs-no-promises", "%s is disarmed, so its guests run without promises", node.name()));
        }
        return canBeFenced(state, node)
                ? Optional.empty()
                : Optional.of(Reason.of(
                        "too-few-witnesses",
                        "too few voters are left to fence %s; bring them back first",
                        node.name()));
    }

    /** Those that would wait stand first. */
    private static Object outcomes(FailoverTrial trial, List<String> guests) {
        Stream<Reason> named = guests.stream()
                .sorted(Comparator.comparing(guest -> trial.target(guest).isPresent()))
                .limit(MOST_NAMED)
                .map(trial::outcome);
        Stream<Reason> rest = Stream.of(Reason.of("more-guests", "and %s more", guests.size() - MOST_NAMED))
                .filter(_ -> guests.size() > MOST_NAMED);
        return Reason.join("; ", Stream.concat(named, rest).toList());
    }
}
