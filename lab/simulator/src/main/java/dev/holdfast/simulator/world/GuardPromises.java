package dev.holdfast.simulator.world;

import dev.holdfast.core.guard.Watch;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.LeaseStep;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One guard's side of rules V1 to V7: the product's rules, put together as its {@code PromiseExchange} does. */
final class GuardPromises {
    /** A new key is named in so many heartbeats, and then while some guard is not heard. */
    private static final int KEY_TOLD = 5;

    private final Machine machine;
    private final World world;
    private final GuardProcess guard;
    private final GuardContact contact;
    private final GivenPromises given = new GivenPromises();
    private final Map<String, String> keys = new HashMap<>();
    private final Map<String, Long> heardAt = new HashMap<>();
    private List<Machine> otherVoters = List.of();
    private Set<String> otherNodes = Set.of();
    private Set<String> refused = Set.of();
    private boolean isVoter;
    private int needed = 1;
    private int heartbeats;
    private Incarnation incarnation;
    /** Null until the incarnation announces a heartbeat. */
    private GuardLease lease;

    private boolean paused;

    GuardPromises(Machine machine, GuardProcess guard) {
        this.machine = machine;
        this.world = machine.world;
        this.guard = guard;
        this.contact = new GuardContact(machine.name + "-" + world.now(), List.of());
        Duration before = machine.clock.witness().minus(GivenPromises.HEARD_WITHIN);
        machine.disk.heard.read().forEach((node, ask) -> given.heard(node, ask, before));
    }

    // ---- what its services tell it

    void setPeers(ClusterSettings settings, Set<String> refusedNodes) {
        isVoter = settings.voters().contains(machine.name);
        otherVoters = settings.voters().stream()
                .map(world::machine)
                .filter(voter -> voter != machine)
                .toList();
        otherNodes = new HashSet<>(settings.nodes());
        otherNodes.remove(machine.name);
        keys.keySet().retainAll(otherNodes);
        refused = Set.copyOf(refusedNodes);
        given.refuse(world.parts.endsPromises() ? refused : Set.of());
        needed = Math.max(1, GuardLease.promisesNeeded(otherVoters.size()));
    }

    void knowPeer(String node, GuardContact other) {
        if (otherNodes.contains(node)) {
            keys.put(node, other.key());
        }
    }

    void begin(Incarnation next) {
        incarnation = next;
        lease = null;
        given.beginIncarnation();
    }

    GuardReport beforeHeartbeat(HeartbeatNotice notice, Duration now) {
        lease = lease == null ? GuardLease.first(notice) : lease.beforeHeartbeat(notice, now);
        paused = false;
        Map<String, HeardGuard> heard = given.beforeHeartbeat(notice, machine.clock.witness());
        given.keepOnly(otherNodes);
        heartbeats++;
        boolean isCovered = lease.promisedEnd(needed).compareTo(now) > 0;
        return new GuardReport(heard, isCovered, Map.of(), heartbeats > KEY_TOLD && hearsAll() ? null : contact);
    }

    private boolean hearsAll() {
        long since = world.now() - GivenPromises.HEARD_WITHIN.toNanos();
        for (String node : otherNodes) {
            boolean isPartner = isVoter || otherVoters.contains(world.machine(node));
            if (isPartner && heardAt.getOrDefault(node, since) <= since) {
                return false;
            }
        }
        return true;
    }

    void pauseAsks() {
        paused = true;
    }

    // ---- its lease

    boolean holdsLease() {
        return lease != null;
    }

    boolean isOutdated(Duration left) {
        return lease != null && lease.isOutdated(left);
    }

    void fed(Duration left, Duration wd, Duration now) {
        lease = lease.fed(left, wd, now);
    }

    Optional<Watch.Armed> renewed(Watch.Armed armed, Duration now) {
        return lease.renewed(armed, needed, machine.bareWatchdog, now);
    }

    boolean isOnPromises(Duration now) {
        return lease.isOnPromises(needed, now);
    }

    Duration interval() {
        return lease.times().interval();
    }

    // ---- datagrams

    void ask(ServicesState services, Duration now) {
        if (!paused) {
            Ask ask = lease.ask(incarnation, now, machine.clock.witness(), services);
            long sentAt = world.now();
            for (Machine voter : otherVoters) {
                GuardPromises other = voter.guard == null ? null : voter.guard.promises;
                send(other, () -> other.asked(this, ask, sentAt));
            }
        }
    }

    /** Two guards understand each other only once each has read the other's key on the log. */
    private void send(GuardPromises to, Runnable arrival) {
        if (to != null && to.machine.guard == to.guard && knows(to) && to.knows(this)) {
            machine.ports.send(to.machine, arrival);
        }
    }

    private boolean knows(GuardPromises other) {
        return other.contact.key().equals(keys.get(other.machine.name));
    }

    private void asked(GuardPromises from, Ask ask, long sentAt) {
        String node = from.machine.name;
        Duration now = machine.clock.witness();
        heardAt.put(node, world.now());
        given.heard(node, ask, now);
        if (ask.withoutLog()) {
            machine.disk.heard.save(guard, () -> given.view(machine.clock.witness()));
        }
        boolean yes = world.parts.answer(given, node, ask, guard.isHoldingLease(), now);
        world.invariants.guard(new GuardStep.Answered(
                node,
                ask,
                sentAt,
                machine.name,
                incarnation,
                guard.isHoldingLease() && !refused.contains(node),
                yes,
                world.now()));
        send(from, () -> from.answered(machine.name, ask, yes));
    }

    private void answered(String voter, Ask ask, boolean yes) {
        heardAt.put(voter, world.now());
        if (yes && guard.isHoldingLease() && ask.incarnation().equals(incarnation)) {
            world.invariants.lease(new LeaseStep.Promised(
                    machine.name,
                    incarnation,
                    voter,
                    otherVoters.size(),
                    ask.sentAt().toNanos(),
                    machine.clock.boot(),
                    ask.span()));
            lease = lease.promised(voter, world.parts.counted(ask, guard.now()));
            guard.renew(false);
        }
    }
}
