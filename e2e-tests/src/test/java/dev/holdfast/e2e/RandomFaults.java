package dev.holdfast.e2e;

import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.node.Timing;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Cuts ports, kills or freezes services, and pulls plugs. Each fault lasts until {@link #repair}. */
record RandomFaults(TestCluster cluster, Outages outages, Timing timing) {

    enum Fault {
        KAFKA_CUT_OFF,
        KAFKA_CUT_ONE_WAY,
        KAFKA_STALLS,
        GUARD_CUT_OFF,
        GUARD_CUT_FROM_ONE,
        GUARD_CUT_ONE_WAY,
        /** One guard is reached again just as the other is lost. */
        GUARD_LINKS_SWAP,
        SERVICES_KILLED,
        SERVICES_FROZEN,
        POWER_PULLED
    }

    /** Each mix begins with one of these for the owner, so that it depends on promises. */
    private static final List<Fault> WITHOUT_HEARTBEATS = List.of(
            Fault.KAFKA_CUT_OFF,
            Fault.KAFKA_CUT_ONE_WAY,
            Fault.KAFKA_STALLS,
            Fault.SERVICES_KILLED,
            Fault.SERVICES_FROZEN);

    /** Three to five of them, one on top of the other. Returns what was done. */
    List<String> mix(RandomGenerator random) {
        String owner = cluster.owner();
        long silence = timing.silenceUntilFenced().toMillis();
        List<String> faults = new ArrayList<>();
        for (int left = random.nextInt(3, 6); left > 0; left--) {
            Fault fault = pick(faults.isEmpty() ? WITHOUT_HEARTBEATS : List.of(Fault.values()), random);
            String node = faults.isEmpty() || random.nextInt(3) > 0 ? owner : pick(outages.others(owner), random);
            strike(fault, node, pick(outages.others(node), random));
            faults.add(fault + " " + node);
            Waiting.pause(Duration.ofMillis(random.nextLong(silence * 3 / 2)));
            if (random.nextInt(5) == 0) {
                cluster.healLinks();
                faults.add("links healed");
            }
        }
        // Long enough for a fence and a start. Now and then also for the end of the promises.
        Waiting.pause(Duration.ofMillis(2 * silence)
                .plus(random.nextInt(6) == 0 ? PromiseRules.WITHOUT_HEARTBEATS : Duration.ZERO));
        return faults;
    }

    void strike(Fault fault, String node, String other) {
        switch (fault) {
            case KAFKA_CUT_OFF -> outages.cutOff(node, Traffic.KAFKA);
            case KAFKA_CUT_ONE_WAY -> outages.others(node).forEach(to -> outages.cut(node, to, Traffic.KAFKA));
            case KAFKA_STALLS -> outages.nodes().forEach(each -> outages.cutOff(each, Traffic.KAFKA));
            case GUARD_CUT_OFF -> outages.cutOff(node, Traffic.GUARD);
            case GUARD_CUT_FROM_ONE -> outages.cut(node, other, Traffic.GUARD);
            case GUARD_CUT_ONE_WAY -> outages.others(node).forEach(from -> outages.cut(from, node, Traffic.GUARD));
            case GUARD_LINKS_SWAP -> swapLinks(node, other);
            case SERVICES_KILLED -> signal(node, NativeCalls.SIGKILL);
            case SERVICES_FROZEN -> signal(node, NativeCalls.SIGSTOP);
            case POWER_PULLED -> cluster.silenceAndKill(node);
        }
    }

    private void swapLinks(String node, String first) {
        outages.cut(node, first, Traffic.GUARD);
        Waiting.pause(timing.silenceUntilFenced().plusSeconds(1));
        cluster.visible().heal(node, first, Traffic.GUARD);
        outages.others(node).stream()
                .filter(second -> !second.equals(first))
                .forEach(second -> outages.cut(node, second, Traffic.GUARD));
    }

    /** The process may have ended by itself, or be killed by its guard at this moment. */
    void signal(String node, int signal) {
        cluster.visible()
                .processes(node, NodeProcess.Role.NODE)
                .forEach(services -> NativeCalls.signal(services.identity(), signal));
    }

    /** Returns once all nodes are back. Their guests may still be starting. */
    void repair() {
        cluster.healLinks();
        outages.nodes().forEach(node -> signal(node, NativeCalls.SIGCONT));
        cluster.bringUp();
        cluster.awaitCalmNodes();
    }

    static <T> T pick(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
