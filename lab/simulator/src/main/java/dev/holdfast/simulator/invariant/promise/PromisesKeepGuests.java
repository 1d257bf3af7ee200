package dev.holdfast.simulator.invariant.promise;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.Invariant;
import dev.holdfast.simulator.invariant.LeaseStep;
import dev.holdfast.simulator.invariant.ReceivedPromises;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Nothing ends a healthy guest while its guard gets the promises that it needs, until the log ends them in due time (rule V7). */
public final class PromisesKeepGuests extends Invariant {
    private static final Duration WITHOUT_HEARTBEATS = Duration.ofSeconds(30);
    private static final Duration WITHOUT_SERVICES = Duration.ofMinutes(2);
    private static final int WITNESSES = 2;
    /** A guard leaves out a renewal that gains less than 50 ms. */
    private static final long SLACK = Duration.ofMillis(60).toNanos();
    /** With shorter gaps between its asks, a guard counts as heard. */
    private static final long GAP = Duration.ofSeconds(1).toNanos();
    /** By then every witness knows that the services are away. */
    private static final long NOTICED = Duration.ofSeconds(20).toNanos();

    /** What is known of one incarnation. */
    private static final class Books {
        private final Map<String, Hearing> hearing = new HashMap<>();
        private ReceivedPromises promises = new ReceivedPromises();
        private Duration lease;
        /** When its heartbeats last named another lease; earlier asks may be worth less since. */
        private long changedAt;

        private long wd;
        /** When a device that was fed for the last promise runs out. */
        private long fedUntil;

        private long lastBeatAt;
        private long lastOffset;
        private long awaySince = Long.MAX_VALUE;
        private boolean hasHungDisk;
        private boolean mayEnd;
    }

    /** One voter's guard has heard each ask since then. */
    private record Hearing(long since, GuardStep.Answered last) {}

    private final Map<NodeLife, Books> lives = new HashMap<>();

    @Override
    public String sentence() {
        return "no healthy guest is ended while its guard gets the promises that it needs, and the log has not ended them in due time";
    }

    private Books of(String node, Incarnation incarnation) {
        return lives.computeIfAbsent(new NodeLife(node, incarnation), _ -> new Books());
    }

    @Override
    public void lease(LeaseStep step) {
        Books books = of(step.node(), step.incarnation());
        switch (step) {
            case LeaseStep.Sent sent
            when !sent.lease().equals(books.lease) -> {
                books.lease = sent.lease();
                books.changedAt = sent.at();
                books.promises = new ReceivedPromises();
                books.fedUntil = 0;
            }
            case LeaseStep.Renewed renewed
            when renewed.wd().toNanos() != books.wd -> {
                books.wd = renewed.wd().toNanos();
                books.fedUntil = 0;
            }
            case LeaseStep.Promised promised
            when promised.sentAt() > books.changedAt -> {
                books.promises.add(promised);
                if (promised.at() + books.wd < books.promises.leaseEnd(books.wd)) {
                    books.fedUntil = promised.at() + books.wd;
                }
            }
            default -> {}
        }
    }

    @Override
    public void appended(Heartbeat beat, long offset, long sentNanos, long nowNanos) {
        Books books = of(beat.node(), beat.incarnation());
        books.lastBeatAt = nowNanos;
        books.lastOffset = offset;
        books.awaySince = sentNanos > books.awaySince ? Long.MAX_VALUE : books.awaySince;
    }

    @Override
    public void readOwnFence(String node, Incarnation incarnation) {
        of(node, incarnation).mayEnd = true;
    }

    @Override
    public void guard(GuardStep step) {
        switch (step) {
            case GuardStep.Answered answer -> answered(answer);
            case GuardStep.ServicesEnded(String node, Incarnation incarnation, long at) ->
                of(node, incarnation).awaySince = Math.min(at, of(node, incarnation).awaySince);
            case GuardStep.GivenUp(String node, Incarnation incarnation) -> of(node, incarnation).mayEnd = true;
            case GuardStep.Announced(String node, Incarnation incarnation, Duration lease)
            when !lease.equals(of(node, incarnation).lease) -> {
                of(node, incarnation).promises = new ReceivedPromises();
                of(node, incarnation).fedUntil = 0;
            }
            case GuardStep.DiskHangs(String node, Incarnation incarnation) -> of(node, incarnation).hasHungDisk = true;
            case GuardStep.Expired expired -> expired(expired);
            default -> {}
        }
    }

    private void answered(GuardStep.Answered answer) {
        Books books = of(answer.node(), answer.ask().incarnation());
        Hearing before = books.hearing.get(answer.voter());
        boolean goesOn = before != null
                && answer.at() - before.last().at() < GAP
                && Objects.equals(answer.voterIncarnation(), before.last().voterIncarnation());
        if (goesOn && before.last().yes() && answer.mayPromise() && !answer.yes()) {
            fail("the guard of " + answer.voter() + " stops promising " + answer.node() + " without a cause");
        }
        books.hearing.put(answer.voter(), new Hearing(goesOn ? before.since() : answer.at(), answer));
    }

    private void expired(GuardStep.Expired expired) {
        Books books = of(expired.node(), expired.incarnation());
        long owed = expired.hasDevice() ? books.fedUntil : books.promises.leaseEnd(books.wd);
        require(
                books.mayEnd || owed - expired.at() < SLACK,
                "the guard of " + expired.node() + " ends its guests " + (owed - expired.at()) / 1_000_000
                        + " ms before its promises are over: " + expired.why());
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        switch (decision.event()) {
            case NodeEvent.PromisesEnded ended
            when isByTime(ended, after) -> requireDue(decision, of(ended.node(), ended.incarnation()), inputNanos);
            case FenceEvent.FenceNode order
            when order.purpose() == CutPurpose.FAILURE && !isGivenUp(after, order.node()) ->
                requireUnheard(decision, order, inputNanos);
            default -> {}
        }
    }

    /** Since rules 5, {@code ServingIsSpared} judges the end for a node with guests. */
    private static boolean isByTime(NodeEvent.PromisesEnded ended, ClusterState state) {
        String node = ended.node();
        boolean hasGuests = state.guests().values().stream()
                .anyMatch(guest -> guest.mayRunOn(node)
                        || guest.isWanted() && (guest.hasNewestVolumeOn(node) || node.equals(guest.destination())));
        return !ended.byHand() && !(state.hasRules(RulesVersion.V5) && hasGuests);
    }

    /** Whether the node has lost its promises, and its guard says that no guest serves. */
    private static boolean isGivenUp(ClusterState state, String node) {
        return state.hasRules(RulesVersion.V5)
                && state.node(node).promisesEnded()
                && state.nodes().values().stream()
                        .map(witness -> witness.guard() == null
                                ? null
                                : witness.guard().heard().get(node))
                        .anyMatch(heard -> heard != null
                                && heard.serving() != null
                                && heard.serving().epochs().isEmpty());
    }

    /** {@link EvidenceSuffices} checks that the evidence is true. */
    private void requireDue(Decision decision, Books books, long inputNanos) {
        Duration limit = books.awaySince < inputNanos - NOTICED ? WITHOUT_SERVICES : WITHOUT_HEARTBEATS;
        long witnesses = decision.cause().evidence().stream()
                .filter(evidence -> evidence.proven().compareTo(limit) >= 0)
                .count();
        require(
                books.hasHungDisk || witnesses >= WITNESSES,
                decision.event().summary() + ", before a silence of " + limit.toSeconds() + " s is proven");
    }

    /** Rule F2. A heartbeat that the decision maker has not read yet withdraws the order, and rule F3 keeps it from being carried out. */
    private void requireUnheard(Decision decision, FenceEvent.FenceNode order, long inputNanos) {
        Books books = of(order.node(), order.incarnation());
        long deaf = decision.cause().evidence().stream()
                .map(evidence -> books.hearing.get(evidence.witness()))
                .filter(hearing -> hearing == null
                        || books.lastOffset > order.lastOffset()
                        || hearing.since() > books.lastBeatAt
                        || hearing.last().at() < inputNanos - GAP)
                .count();
        require(deaf >= WITNESSES, decision.event().summary() + ", while its guard is heard");
    }

    /** Promises begin again by themselves after every fault. The state does not follow a node whose heartbeats are refused. */
    @Override
    public Optional<String> pending(ClusterState state) {
        List<NodeState> promising = state.nodes().values().stream()
                .filter(node -> state.isNode(node.name()) && node.isLive() && node.guard() != null)
                .toList();
        long voters =
                promising.stream().filter(node -> state.isVoter(node.name())).count();
        return promising.stream()
                .filter(node -> !node.incarnation().equals(node.refused()))
                .filter(node -> state.settings().voters().size() - voters < WITNESSES
                        && !node.guard().covered())
                .map(node -> node.name() + " gets no promises in a repaired cluster")
                .findFirst();
    }
}
