package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A guest as its owner describes it: one process tree with one replicated volume, running on at most one node.
 *
 * <p>Command, environment values and probe may contain {@link Placeholders}. All maps and lists are copied and
 * unmodifiable; the environment is sorted by name, so that equal specs are equal bytes in the log.
 *
 * @param name           unique in the cluster; 1 to 40 characters a-z, 0-9 or '-'
 * @param command        program and arguments, not a shell line; 1 to 256 of them, together at most 16,384 characters;
 *                       none if it is a virtual machine
 * @param environment    set for the process on top of a small default environment; at most 128 variables, together at
 *                       most 16,384 characters; names beginning with HOLDFAST_ are ours
 * @param volume         how its data is stored
 * @param address        IPv4 address of its own, bound by it on whichever node it runs; {@code null} means the address
 *                       of the node it runs on, unless the cluster assigns one when the guest is added
 * @param port           port of its service at that address, 1 to 65535
 * @param probe          how to find out that it answers
 * @param restart        what follows a crash
 * @param replication    how often its volume is copied
 * @param maxDataLoss    a recovery that would lose more waits for a person, 0 s to 30 days; {@code null} means recover
 *                       and state the loss
 * @param requestedState what its owner wants
 * @param nodes          where it may run
 * @param stopGrace      from SIGTERM, or a machine's power button, to SIGKILL in an orderly stop, 0 s to 10 m
 * @param drill          what may be rehearsed with it
 * @param network        where the machine that runs it adds its address while it runs; {@code null} means nowhere, the
 *                       address is there or of the loopback
 * @param runAs          the account that its processes run as; {@code null} means that of the node, usually root
 * @param limits         what its processes may take of the machine; {@code null} means whatever there is
 * @param machine        the virtual machine that it is; {@code null} means that it is a command
 * @param backup         where and how often it is backed up; {@code null} means never
 * @param storedAs       see {@link #storageName}; {@code null} means its name. The cluster sets it
 * @param after          guests that must answer before it starts, for up to {@code afterLimit}
 * @param requires       guests without which it does not run
 * @param priority       -100 to 100; the higher starts first
 */
public record GuestSpec(String name, List<String> command, Map<String, String> environment, VolumeKind volume,
                        String address, int port, ProbeSpec probe, RestartPolicy restart,
                        ReplicationPolicy replication, Duration maxDataLoss, RequestedState requestedState,
                        NodeRules nodes, Duration stopGrace, DrillPolicy drill, GuestNetwork network,
                        RunAs runAs, ResourceLimits limits, MachineSpec machine, BackupPolicy backup, String storedAs,
                        List<String> after, Duration afterLimit, List<String> requires, int priority, boolean stopOnBattery)
        implements Buildable<GuestSpec> {

    /** Stop grace of a spec that names none. */
    public static final Duration DEFAULT_STOP_GRACE = Duration.ofSeconds(10);

    /** Stop grace of a virtual machine that names none: an operating system shuts down in it. */
    public static final Duration MACHINE_STOP_GRACE = Duration.ofMinutes(2);

    /** No guest has longer to stop. */
    public static final Duration LONGEST_STOP_GRACE = Duration.ofMinutes(10);

    public GuestSpec {
        Checks checks = new Checks().name("name", name);
        if (machine == null) {
            ProcessRules.command(checks, "command", command);
            // Without a command it is probably a machine whose description was refused.
            checks.that(!(probe instanceof ProbeSpec.Agent) || command == null || command.isEmpty(), "probe.kind", "agent",
                    "must be tcp, http, sql or command: only a virtual machine, described with 'machine', has an agent");
            checks.that(replication == null || !replication.isSynchronous() || command == null || command.isEmpty(),
                    "replication.mode", "synchronous", "must be snapshots: only a virtual machine can be mirrored");
        } else {
            checks.that(command != null && command.isEmpty(), "command", "" + command,
                    "must be left out for a virtual machine: 'machine' says what runs");
            MachineRules.check(checks, machine, probe, network, limits);
        }
        ProcessRules.environment(checks, environment);
        checks.given("volume", volume);
        AddressRules.check(checks, address, network);
        checks.between("port", port, 1, 65_535)
                .given("probe", probe).given("restart", restart).given("replication", replication);
        if (maxDataLoss != null) {
            checks.between("maxDataLoss", maxDataLoss, Duration.ZERO, Duration.ofDays(30));
        }
        if (nodes != null && replication != null) {
            nodes.checkAgainst(checks, replication);
        }
        checks.guests("after", after).guests("requires", requires)
                .between("afterLimit", afterLimit, Duration.ZERO, Duration.ofDays(1)).between("priority", priority, -100, 100);
        checks.given("requestedState", requestedState).given("nodes", nodes)
                .between("stopGrace", stopGrace, Duration.ZERO, LONGEST_STOP_GRACE)
                .given("drill", drill)
                .storageName("storedAs", storedAs)
                .refuseIfAny();
        storedAs = name.equals(storedAs) ? null : storedAs;
        command = List.copyOf(command);
        after = List.copyOf(after);
        requires = List.copyOf(requires);
        environment = Collections.unmodifiableMap(new TreeMap<>(environment));
    }

    public static RecordBuilder<GuestSpec> builder() {
        return RecordBuilder.of(GuestSpec.class)
                .set(GuestSpec::volume, VolumeKind.ANY)
                .set(GuestSpec::restart, RestartPolicy.DEFAULT)
                .set(GuestSpec::replication, ReplicationPolicy.DEFAULT)
                .set(GuestSpec::requestedState, RequestedState.STARTED)
                .set(GuestSpec::nodes, NodeRules.ANY)
                .set(GuestSpec::stopGrace, DEFAULT_STOP_GRACE)
                .set(GuestSpec::afterLimit, Duration.ofMinutes(5))
                .set(GuestSpec::drill, DrillPolicy.SWITCHOVER);
    }

    /** The name of its volumes and of its repository of backups, from which its MAC addresses follow. A rename keeps it. */
    public String storageName() {
        return storedAs == null ? name : storedAs;
    }

    /** Whether its own rules allow the node. For a guest of a cluster ask {@code GuestState.allows}, which also knows the voters without guests. */
    public boolean allows(String node) {
        return nodes.allows(node) && replication.isTarget(node);
    }

    /** The command as it is executed; throws {@link InvalidGuestSpec} if a placeholder has no value. */
    public List<String> commandWith(Placeholders values) {
        return values.command("command", command);
    }

    /** The environment as it is set; throws {@link InvalidGuestSpec} if a placeholder has no value. */
    public Map<String, String> environmentWith(Placeholders values) {
        return values.expand("environment", environment);
    }

    /** The most that a failover may lose without a person's word; null for any. */
    public Duration lossLimit() {
        return maxDataLoss == null && replication.isSynchronous() ? Duration.ZERO : maxDataLoss;
    }

    /** The guests that start before it. */
    public List<String> predecessors() {
        return requires.isEmpty() ? after : Stream.concat(after.stream(), requires.stream()).distinct().toList();
    }

    /** All guests that its order and its rules name. */
    public List<String> namedGuests() {
        return Stream.of(after, requires, nodes.together(), nodes.apart(), nodes.preferTogether(), nodes.preferApart())
                .flatMap(List::stream).distinct().toList();
    }
}
