package dev.holdfast.schemas;

import static dev.holdfast.schemas.Keeping.INPUT_BYTES;
import static dev.holdfast.schemas.Keeping.OUTPUT_BYTES;
import static dev.holdfast.schemas.Keeping.all;
import static dev.holdfast.schemas.Keeping.byBroker;
import static dev.holdfast.schemas.Keeping.byWriter;
import static dev.holdfast.schemas.Keeping.newest;
import static dev.holdfast.schemas.Keeping.newestAlone;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Every topic of Holdfast: the only place that says how they are named, made and kept. */
public final class TopicCatalogue {

    private static final Duration JOURNAL = Duration.ofDays(400);
    /** What the journal quotes in full is kept elsewhere only for whoever looks after a bad day. */
    private static final Duration JOURNALLED = Duration.ofDays(30);
    /** The history of the cluster, who asked for it, and what a node that starts reads anew of its guests: a few records a day. */
    private static final Duration EVENTS = Duration.ofDays(3_650);

    public static final Topic NODE_HEARTBEATS = new Topic(
            "node.heartbeats",
            "the node that wrote it",
            "the heartbeat service of each node",
            "The protocol log: every node's beats and the end of each of its incarnations.",
            false,
            false,
            List.of("Heartbeat", "Lapsed"),
            Duration.ofDays(7),
            byWriter(all(), INPUT_BYTES));

    public static final Topic CLUSTER_SETTINGS = new Topic(
            "cluster.settings",
            "cluster, schemas, or rules",
            "operators, and the explicit init of a cluster",
            "Versioned settings that hold for the whole cluster.",
            false,
            false,
            List.of("ClusterSettings", "RegisteredSchemas", "RaiseRules"),
            null,
            byWriter(newest(), INPUT_BYTES));

    public static final Topic GUEST_SPECS = new Topic(
            "guest.specs",
            "the guest",
            "operators",
            "What guests there should be; a record without a value removes the guest.",
            true,
            false,
            List.of("GuestSpecChange"),
            null,
            byWriter(newest(), INPUT_BYTES));

    public static final Topic OPERATOR_COMMANDS = new Topic(
            "operator.commands",
            "the guest or node it is about, or \"cluster\"",
            "operators",
            "What people ask of the cluster, with who, why and when; each is answered on cluster.events.",
            false,
            false,
            List.of("OperatorCommand"),
            EVENTS,
            byWriter(all(), INPUT_BYTES));

    public static final Topic GUEST_COMMANDS = new Topic(
            "guest.commands",
            "the guest",
            "the quorum service",
            "Orders to start and stop guests, each to one incarnation of one node.",
            false,
            false,
            List.of("StartGuest", "StopGuest", "PerformAction"),
            EVENTS,
            byBroker(all(), OUTPUT_BYTES));

    public static final Topic GUEST_REPORTS = new Topic(
            "guest.reports",
            "the guest; the node for a ReadinessReport, HostReport or IsoReport",
            "the recovery service of each node",
            "What became of guests: started, stopped, start or stop failed, and whether the service answers. Also which guests a node could start.",
            false,
            false,
            List.of("GuestStarted", "GuestStopped", "StartFailed", "StopFailed", "GuestHealth", "GuestAlive", "ReadinessReport",
                    "ActionPerformed", "HostReport", "VolumeChecked", "IsoReport", "CardsChecked"),
            JOURNALLED,
            byWriter(all(), INPUT_BYTES));

    public static final Topic FENCE_COMMANDS = new Topic(
            "fence.commands",
            "the node to be powered off",
            "the quorum service",
            "Orders to power a node off or on, each to one incarnation of another node.",
            false,
            false,
            List.of("FenceNode", "PowerOnNode"),
            JOURNALLED,
            byBroker(all(), OUTPUT_BYTES));

    public static final Topic FENCE_REPORTS = new Topic(
            "fence.reports",
            "the node that was to be powered off, or to send an alert",
            "the recovery service of the node that ran the fence agent or sent the alert",
            "What became of alerts, and what fence agents said. A FenceReport counts only as the answer to the open order.",
            false,
            false,
            List.of("FenceReport", "AlertReport", "FenceCheck", "PowerOnReport"),
            JOURNALLED,
            byWriter(all(), INPUT_BYTES));

    public static final Topic REPLICA_COMMANDS = new Topic(
            "replica.commands",
            "the guest",
            "the quorum service",
            "Orders about the copies of a guest's volume, each to one incarnation of one node.",
            false,
            false,
            List.of("PromoteReplica", "ReplicateFinal", "SetAside", "ReplicateNow", "HoldReplication", "DropAside",
                    "DeleteVolume"),
            EVENTS,
            byBroker(all(), OUTPUT_BYTES));

    public static final Topic REPLICA_REPORTS = new Topic(
            "replica.reports",
            "the guest",
            "the replication service of each node",
            "What became of snapshots, replicas, volumes and backups.",
            false,
            false,
            List.of("SnapshotTaken", "SnapshotDropped", "Replicated", "ReplicationFailed", "ReplicaPromoted",
                    "PromoteFailed", "SetAsideDone", "SetAsideFailed", "DropAsideDone", "DropAsideFailed",
                    "TransferUnderWay", "BackupUnderWay", "BackupMade", "BackupFailed", "BackupProven", "ProofFailed",
                    "BackupTimeReached", "DeletionReport", "DiskSizes", "MirrorReport", "MigrationReport", "Scrubbed"),
            Duration.ofDays(7),
            byWriter(all(), INPUT_BYTES));

    public static final Topic CLUSTER_EVENTS = new Topic(
            "cluster.events",
            "the guest or node it is about, or \"cluster\"",
            "the quorum service",
            "Every decision, with its cause and the rule behind it, in order.",
            false,
            false,
            List.of("Decision"),
            EVENTS,
            byBroker(all(), OUTPUT_BYTES));

    public static final Topic CLUSTER_STATE = new Topic(
            "cluster.state",
            "cluster, progress, journal, node/NAME or guest/NAME",
            "the quorum service",
            "The present view of every guest and node, for people and user interfaces.",
            true,
            false,
            List.of("ClusterView", "Progress", "JournalHead", "NodeState", "GuestState"),
            null,
            byBroker(newestAlone(), OUTPUT_BYTES));

    public static final Topic AUDIT_JOURNAL = new Topic(
            "audit.journal",
            "",
            "the quorum service",
            "What the decision maker consumed and what it decided, in that order, and now and then its whole state.",
            false,
            true,
            List.of("JournalInput", "JournalDecision", "JournalCheckpoint"),
            JOURNAL,
            byBroker(all(), OUTPUT_BYTES));

    public static final Topic DEAD_LETTERS = new Topic(
            "dead.letters",
            "where the record stands: topic@offset",
            "whichever service could not use the record",
            "Records that could not be used, as they were, with the reason.",
            false,
            false,
            List.of("DeadLetter"),
            Duration.ofDays(30),
            byBroker(all(), OUTPUT_BYTES));

    /** All topics, in the order in which they are made and shown. */
    public static final List<Topic> ALL = List.of(
            NODE_HEARTBEATS, CLUSTER_SETTINGS, GUEST_SPECS, OPERATOR_COMMANDS, GUEST_COMMANDS, GUEST_REPORTS,
            FENCE_COMMANDS, FENCE_REPORTS, REPLICA_COMMANDS, REPLICA_REPORTS, CLUSTER_EVENTS, CLUSTER_STATE,
            AUDIT_JOURNAL, DEAD_LETTERS);

    /** What the decision maker reads. */
    public static final List<Topic> INPUTS = List.of(
            NODE_HEARTBEATS, CLUSTER_SETTINGS, GUEST_SPECS, OPERATOR_COMMANDS, GUEST_REPORTS, FENCE_REPORTS,
            REPLICA_REPORTS);

    private TopicCatalogue() {}

    /** The topic of that name; empty if it is none of ours. */
    public static Optional<Topic> named(String name) {
        return ALL.stream().filter(topic -> topic.name().equals(name)).findFirst();
    }
}
