package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.e2e.RandomFaults.Fault;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.probe.SqlMain;
import dev.holdfast.replication.datapath.MirrorMain;
import dev.holdfast.setup.local.NodeProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The faults of a soak, by name. Each gets a node, and returns once it has had its effect. */
final class SoakFaults {

    /** Long enough for a fence and a start. */
    private static final Duration LASTS = Timing.DEFAULT.silenceUntilFenced().multipliedBy(2);

    private static final Duration SHORT_STALL = Duration.ofSeconds(1);
    private static final Duration LONGEST_MOVE = Duration.ofMinutes(5);

    private final LabNodes nodes;
    private final SoakGuests guests;
    private final TestCluster cluster;
    private final Outages outages;
    private final RandomFaults faults;
    private final RandomGenerator random;

    SoakFaults(TestCluster cluster, SoakGuests guests, RandomGenerator random) {
        this.nodes = (LabNodes) cluster.machines();
        this.guests = guests;
        this.cluster = cluster;
        this.outages = new Outages(cluster);
        this.faults = new RandomFaults(cluster, outages, Timing.DEFAULT);
        this.random = random;
    }

    /** Those that end no process of a node. */
    Map<String, Consumer<String>> withoutKills() {
        Map<String, Consumer<String>> kinds = new TreeMap<>();
        Stream.of(Fault.KAFKA_STALLS, Fault.GUARD_CUT_FROM_ONE).forEach(fault -> add(kinds, fault));
        kinds.put("SERVICES_STALL", node -> {
            faults.signal(node, NativeCalls.SIGSTOP);
            Waiting.pause(SHORT_STALL);
        });
        kinds.put("MIRRORED_GUEST_MOVES", _ -> move(guests.mirrored()));
        kinds.put("PLAIN_GUEST_MOVES", _ -> move(guests.plain()));
        return kinds;
    }

    Map<String, Consumer<String>> all() {
        Map<String, Consumer<String>> kinds = withoutKills();
        Stream.of(Fault.values()).forEach(fault -> add(kinds, fault));
        kinds.put("MIX", _ -> System.out.println("the mix was " + faults.mix(random)));
        kinds.put("NODE_CUT_OFF", lasting(cluster::cutOff).andThen(this::requireNoGuests));
        kinds.put("PAIR_CUT", lasting(node -> cluster.cut(node, other(node))));
        kinds.put("POWER_CUT", lasting(nodes::cutPower));
        kinds.put("POWER_CUT_OF_TWO", lasting(node -> nodes.cutPower(node, other(node))));
        kinds.put("POWER_CUT_OF_ALL", _ -> nodes.cutPower(outages.nodes().toArray(String[]::new)));
        kinds.put("GUARD_KILLED", lasting(node -> kill(node, NodeProcess.Role.GUARD)));
        kinds.put("GUESTS_KILLED", lasting(_ -> kill(nodeWithGuests(), NodeProcess.Role.GUEST)));
        kinds.put("SERVICES_RELOADED", this::reload);
        kinds.put("NODE_STOPPED", lasting(node -> nodes.systemctl("stop", node)));
        kinds.put("DISK_HANGS", _ -> nodes.hangDisk(nodeWithoutGuests(), LASTS));
        kinds.put("MIRROR_PROCESS_KILLED", lasting(_ -> signalMirrorProcess(NativeCalls.SIGKILL)));
        kinds.put("MIRROR_PROCESS_FROZEN", lasting(_ -> signalMirrorProcess(NativeCalls.SIGSTOP)));
        kinds.put(
                "SQL_PROCESS_KILLED",
                lasting(_ -> signal(guests.plain().lastWriter().node(), SqlMain.class, NativeCalls.SIGKILL)));
        SoakCommands commands = new SoakCommands(cluster, guests, faults);
        kinds.put("PROMISES_ENDED", _ -> commands.endPromises());
        kinds.put("TAKEOVER_REFUSED", commands::tryTakeover);
        kinds.put("POWER_CUT_AFTER_A_STOP", _ -> commands.stopAndLoseItsNode());
        kinds.put("FOLDER_APPLIED", _ -> commands.applyFolder());
        kinds.put("DISK_ADDED_AND_DELETED", _ -> commands.addAndDeleteDisk());
        return kinds;
    }

    /**
     * For how long a node may serve clients after the last that was heard of it. One that is cut off does so until its lease has run
     * out (docs/protocol.md, "Stated loss"). Otherwise only a heartbeat may be lost on its way.
     */
    static Duration unheard(String fault) {
        return switch (fault) {
            case "NODE_CUT_OFF", "MIX" -> Timing.DEFAULT.leaseAndWd();
            case "PROMISES_ENDED" -> SoakCommands.ON_PROMISES.plus(LASTS);
            default -> Timing.DEFAULT.beat();
        };
    }

    /** A node that has something to lose. */
    String victim() {
        GuestState mirrored = guests.mirrored();
        return RandomFaults.pick(
                List.of(
                        mirrored.lastWriter().node(),
                        mirrored.mirror().node(),
                        guests.plain().lastWriter().node()),
                random);
    }

    void repair() {
        faults.repair();
    }

    private void add(Map<String, Consumer<String>> kinds, Fault fault) {
        kinds.put(fault.name(), lasting(node -> faults.strike(fault, node, other(node))));
    }

    private static Consumer<String> lasting(Consumer<String> fault) {
        return fault.andThen(_ -> Waiting.pause(LASTS));
    }

    private String other(String node) {
        return RandomFaults.pick(outages.others(node), random);
    }

    private void move(GuestState guest) {
        assertTimeoutPreemptively(
                LONGEST_MOVE, () -> cluster.holdfast(0, "guest", "switchover", guest.name(), "--wait"));
    }

    /** They would still run on promises if the cut had left their guard a path. */
    private void requireNoGuests(String node) {
        assertThat(nodes.processes(node, NodeProcess.Role.GUEST))
                .as("guests on %s, which is cut off", node)
                .isEmpty();
    }

    private void reload(String node) {
        List<NodeProcess> old = nodes.processes(node, NodeProcess.Role.NODE);
        nodes.systemctl("reload", node);
        assertThat(nodes.processes(node, NodeProcess.Role.NODE)).isNotEmpty().doesNotContainAnyElementsOf(old);
    }

    private void kill(String node, NodeProcess.Role role) {
        List<NodeProcess> victims = nodes.processes(node, role);
        assertThat(victims).as("processes of %s in the role %s", node, role).isNotEmpty();
        victims.forEach(process -> process.identity().kill());
    }

    private void signalMirrorProcess(int signal) {
        GuestState guest = guests.mirrored();
        List<String> both = List.of(guest.lastWriter().node(), guest.mirror().node());
        signal(RandomFaults.pick(both, random), MirrorMain.class, signal);
    }

    private void signal(String node, Class<?> program, int signal) {
        List<ProcessIdentity> victims = nodes.running(node, program);
        assertThat(victims).as("processes of %s on %s", program, node).isNotEmpty();
        victims.forEach(process -> NativeCalls.signal(process, signal));
    }

    private String nodeWithGuests() {
        return RandomFaults.pick(List.of(guests.mirrored(), guests.plain()), random)
                .lastWriter()
                .node();
    }

    /** These nodes share a kernel, so a guest that is killed while it waits for its disk would keep its lock from the next one. */
    private String nodeWithoutGuests() {
        List<GuestState> both = List.of(guests.mirrored(), guests.plain());
        return outages.nodes().stream()
                .filter(node -> both.stream().noneMatch(guest -> guest.mayRunOn(node)))
                .findFirst()
                .orElseThrow();
    }
}
