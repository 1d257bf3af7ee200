package dev.holdfast.simulator.world;

import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.core.node.Timing;
import dev.holdfast.simulator.world.engine.Chance;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Settings and guests of a run. */
final class Setup {

    static final String TOPIC_ID = "topic-1";

    private static final RestartPolicy RESTART = RestartPolicy.builder()
            .set(RestartPolicy::maxRestarts, 2)
            .set(RestartPolicy::maxBackOff, Duration.ofSeconds(8))
            .build();

    private static final Duration FIRST_RETRY = Duration.ofSeconds(5);

    private Setup() {}

    /** Timings from the product's own to ones that leave little room. */
    static Timing timing(Chance chance) {
        double rho = switch (chance.below(4)) {
            case 0 -> 0.02;
            case 1 -> 0.05;
            default -> 0.001;
        };
        return switch (chance.below(8)) {
            case 0 -> with(Timing.FAST, rho);
            case 1 -> with(Timing.DEFAULT, rho);
            case 2 -> timing("wide", 500, 9_000, 6_000, 500, 800, rho);
            default -> timing("tight", 250, 6_000, 4_500, 250, 400, rho);
        };
    }

    static Timing with(Timing timing, double rho) {
        return new Timing(
                timing.profile(), timing.beat(), timing.lease(), timing.wd(), timing.feed(), timing.margin(), rho);
    }

    private static Timing timing(String name, long beat, long lease, long wd, long feed, long margin, double rho) {
        return new Timing(
                name, Duration.ofMillis(beat), Duration.ofMillis(lease), Duration.ofMillis(wd),
                Duration.ofMillis(feed), Duration.ofMillis(margin), rho);
    }

    static ClusterSettings settings(long version, List<String> voters, List<NonVoter> others, Timing timing) {
        return new ClusterSettings(
                version, "cluster-1", TOPIC_ID, voters, others, timing, Duration.ofSeconds(15),
                ClusterSettings.SUSPECT_ROUNDS, Map.of(), "simulator", "simulated");
    }

    /** The first settings, with power fencing from the beginning. */
    static ClusterSettings with(ClusterSettings first, FencingSettings fencing) {
        return new ClusterSettings(
                first.version(), first.clusterId(), first.heartbeatTopicId(), first.voters(), first.nonVoters(), first.timing(),
                first.coldStartWait(), first.suspectRounds(), first.nodeKeys(), first.who(), first.why(), first.addresses(), fencing, null);
    }

    static GuestSpec guest(String name, Chance chance) {
        Duration maxDataLoss = chance.oneIn(4) ? Duration.ofSeconds(4) : null;
        RestartPolicy restart = RESTART
                .with(RestartPolicy::onShutdown, chance.oneIn(4) ? RestartPolicy.OnShutdown.STAY : RestartPolicy.OnShutdown.START)
                .with(RestartPolicy::retryError, chance.oneIn(4) ? Duration.ZERO : FIRST_RETRY);
        return GuestSpec.builder()
                .set(GuestSpec::name, name)
                .set(GuestSpec::command, List.of("run"))
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::port, 9000)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(GuestSpec::restart, restart)
                .set(GuestSpec::replication, ReplicationPolicy.DEFAULT.with(ReplicationPolicy::interval, Duration.ofSeconds(2)))
                .set(GuestSpec::maxDataLoss, maxDataLoss)
                .set(GuestSpec::nodes, NodeRules.ANY.with(NodeRules::leaveUnfitPool, !chance.oneIn(4)))
                .build();
    }

    /** Two of three are mirrored. */
    static GuestSpec machine(String name, Chance chance) {
        GuestSpec plain = guest(name, chance);
        return plain.toBuilder()
                .set(GuestSpec::command, List.of())
                .set(GuestSpec::machine, MachineSpec.builder()
                        .set(MachineSpec::memoryBytes, 1L << 30)
                        .set(MachineSpec::disks, List.of(MachineDisk.builder().set(MachineDisk::file, "system.raw").build()))
                        .build())
                .set(GuestSpec::replication, plain.replication().with(
                        ReplicationPolicy::mode, chance.oneIn(3) ? ReplicationPolicy.Mode.SNAPSHOTS : ReplicationPolicy.Mode.SYNCHRONOUS))
                .build();
    }

    /** Somebody declares the guest. */
    static void declare(World world, String guest, Chance chance) {
        GuestSpec spec = world.hasMachines ? machine(guest, chance) : guest(guest, chance);
        world.log.write(world.log.specs, guest, new GuestSpecChange(
                "declare-" + guest + "-" + world.log.specs.end(), "somebody", "simulated", Instant.EPOCH,
                world.hasPlans ? PlanStrikes.withRules(spec, chance) : spec));
    }
}
