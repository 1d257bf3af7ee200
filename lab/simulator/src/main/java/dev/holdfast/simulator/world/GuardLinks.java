package dev.holdfast.simulator.world;

import dev.holdfast.core.guard.GuardAction;
import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.core.guard.GuardLifecycle;
import dev.holdfast.core.guard.GuardSession;
import dev.holdfast.core.guard.GuardState;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.LeaseStep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Stands for the keys and sockets of one guard: it carries asks and answers to the guards whose keys it has read on the log. */
@NullMarked
final class GuardLinks {

    /** A new key is named in so many heartbeats, and then while some guard is not heard. */
    private static final int KEY_TOLD = 5;

    private final Machine machine;
    private final World world;
    private final GuardProcess guard;
    private final GuardContact contact;
    private final Map<String, String> keys = new HashMap<>();
    private final Map<String, Long> heardAt = new HashMap<>();
    private GuardState.Peers peers = new GuardState.Peers(Set.of(), List.of());
    private Set<String> refused = Set.of();
    private boolean isVoter;
    private int heartbeats;

    GuardLinks(Machine machine, GuardProcess guard) {
        this.machine = machine;
        this.world = machine.world;
        this.guard = guard;
        this.contact = new GuardContact(machine.name + "-" + world.now(), List.of());
    }

    void setPeers(ClusterSettings settings, Set<String> refusedNodes) {
        Predicate<String> isOther = node -> !node.equals(machine.name);
        isVoter = settings.voters().contains(machine.name);
        peers = new GuardState.Peers(
                Set.copyOf(settings.nodes().stream().filter(isOther).toList()),
                settings.voters().stream().filter(isOther).toList());
        keys.keySet().retainAll(peers.nodes());
        refused = Set.copyOf(refusedNodes);
        guard.take(new GuardInput.SetPeers(peers, refused));
    }

    void knowPeer(String node, GuardContact other) {
        if (peers.nodes().contains(node)) {
            keys.put(node, other.key());
        }
    }

    /** What the next heartbeat says of this guard. */
    GuardReport report() {
        heartbeats++;
        return new GuardReport(
                heard(),
                guard.state().isCovered(guard.now()),
                Map.of(),
                heartbeats > KEY_TOLD && hearsAll() ? null : contact);
    }

    private Map<String, HeardGuard> heard() {
        return guard.state().given().view(machine.clock.witness());
    }

    private boolean hearsAll() {
        long since = world.now() - GivenPromises.HEARD_WITHIN.toNanos();
        return (isVoter ? peers.nodes() : peers.voters())
                .stream().allMatch(node -> heardAt.getOrDefault(node, since) > since);
    }

    void send(Ask ask) {
        long sentAt = world.now();
        if (ask.services() == ServicesState.DISK_HANGS) {
            world.invariants.guard(new GuardStep.DiskHangs(machine.name, ask.incarnation()));
        }
        for (String voter : peers.voters()) {
            GuardProcess other = world.machine(voter).guard;
            if (other != null) {
                send(other.links, () -> other.links.asked(this, ask, sentAt));
            }
        }
    }

    void send(GuardInput.ServingTold told) {
        for (String voter : peers.voters()) {
            GuardProcess other = world.machine(voter).guard;
            if (other != null) {
                send(other.links, () -> other.take(told));
            }
        }
    }

    /** Two guards understand each other only once each has read the other's key on the log. */
    private void send(GuardLinks to, Runnable arrival) {
        if (to.machine.guard == to.guard && knows(to) && to.knows(this)) {
            machine.ports.send(to.machine, arrival);
        }
    }

    private boolean knows(GuardLinks other) {
        return other.contact.key().equals(keys.get(other.machine.name));
    }

    private void asked(GuardLinks from, Ask ask, long sentAt) {
        String node = from.machine.name;
        heardAt.put(node, world.now());
        GuardLifecycle.Step step = guard.take(new GuardInput.Asked(node, ask));
        if (ask.withoutLog()) {
            machine.disk.heard.save(guard, this::heard);
        }
        boolean yes = step.actions().contains(new GuardAction.AnswerAsk(true));
        GuardSession session = step.state().session();
        Incarnation own = session == null ? step.state().newest() : session.incarnation();
        boolean mayPromise = step.state().isGuarding() && !refused.contains(node);
        world.invariants.guard(
                new GuardStep.Answered(node, ask, sentAt, machine.name, own, mayPromise, yes, world.now()));
        send(from, () -> from.answered(machine.name, ask, yes));
    }

    private void answered(String voter, Ask ask, boolean yes) {
        heardAt.put(voter, world.now());
        if (yes
                && guard.state()
                        .denialUnlessArmed(ask.incarnation(), guard.now())
                        .isEmpty()) {
            world.invariants.lease(new LeaseStep.Promised(
                    machine.name,
                    ask.incarnation(),
                    voter,
                    peers.voters().size(),
                    ask.sentAt().toNanos(),
                    machine.clock.boot(),
                    ask.span()));
        }
        if (yes) {
            guard.take(new GuardInput.Promised(voter, ask));
        }
    }
}
