package dev.holdfast.core.decide;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import java.util.List;
import java.util.Map;

/** Makes a cluster under rules 4 whose machine db runs on a and is mirrored on c. The replica on b is newer than that on c. */
public final class MirroredCluster {

    public static final long SMALL = 64L << 20;
    public static final long LARGE = 8L << 30;

    private MirroredCluster() {}

    public static Cluster withDisk(long bytes, RestartPolicy restart) {
        Cluster cluster = Cluster.ofThree();
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        MachineDisk disk =
                MachineDisk.builder().set(MachineDisk::file, "system.raw").build();
        cluster.declare(Guests.db().toBuilder()
                .set(GuestSpec::command, List.of())
                .set(GuestSpec::restart, restart)
                .set(
                        GuestSpec::replication,
                        ReplicationPolicy.DEFAULT.with(ReplicationPolicy::mode, ReplicationPolicy.Mode.SYNCHRONOUS))
                .set(
                        GuestSpec::machine,
                        MachineSpec.builder()
                                .set(MachineSpec::memoryBytes, 1L << 30)
                                .set(MachineSpec::uuid, "5a1c5a40-7d5c-4c57-9d0c-6e0b2f1d4a11")
                                .set(MachineSpec::disks, List.of(disk))
                                .build())
                .build());
        cluster.orders.carryOutAll();
        Runner run = cluster.db().runners().getFirst();
        cluster.report(
                new ReplicaReport.DiskSizes("db", "a", run.incarnation(), run.epoch(), Map.of("system.raw", bytes)));
        mirrorOn(cluster, "c");
        cluster.replicated("db", "b");
        return cluster;
    }

    /** The present run gets a replica and a mirror there. */
    public static void mirrorOn(Cluster cluster, String node) {
        Runner run = cluster.db().runners().getFirst();
        cluster.replicated("db", node);
        cluster.report(new ReplicaReport.MirrorReport(
                "db",
                run.node(),
                run.incarnation(),
                new Mirror(
                        run.epoch(),
                        1,
                        Mirror.Stage.IN_SYNC,
                        node,
                        cluster.db().replicas().get(node),
                        null,
                        0)));
    }
}
