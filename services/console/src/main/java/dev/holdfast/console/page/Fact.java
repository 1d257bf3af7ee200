package dev.holdfast.console.page;

import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.health.DiskFindings;
import dev.holdfast.core.health.FenceFindings;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.readiness.Protection;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.overview.GuestLines;
import dev.holdfast.view.overview.Overview;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A line on the page of a guest or a node. */
public record Fact(String name, String value) {

    /** Of what may hold a secret, only that it is there: the names of variables, the kind of the probe. */
    static List<Fact> of(GuestSpec spec) {
        ReplicationPolicy copies = spec.replication();
        return present(
                new Fact("kind", spec.machine() == null ? "process" : "virtual machine"),
                new Fact("environment", String.join(", ", new TreeMap<>(spec.environment()).keySet())),
                new Fact("volume", word(spec.volume())),
                new Fact(
                        "probe",
                        spec.probe().getClass().getSimpleName().toLowerCase(Locale.ROOT) + ", every "
                                + DurationText.of(spec.probe().timing().interval())),
                new Fact(
                        "copied",
                        "every " + DurationText.of(copies.interval())
                                + (copies.hook() == null ? "" : ", with a freeze hook")),
                new Fact("mirror", copies.isSynchronous() ? "wanted; see Copies" : ""),
                new Fact("backup", backup(spec.backup())),
                new Fact("may lose", limit(spec.lossLimit())),
                new Fact(
                        "allowed on",
                        spec.nodes().allowed().isEmpty()
                                ? "any node"
                                : String.join(", ", spec.nodes().allowed())),
                new Fact("prefers", String.join(", ", spec.nodes().preferred())),
                new Fact("runs as", spec.runAs() == null ? "" : spec.runAs().user()));
    }

    static List<Fact> of(GuestState guest, Situation situation) {
        Overview overview = situation.overview();
        Protection protection = situation.isOld() ? null : overview.protection().get(guest.name());
        return present(
                new Fact("requested", word(guest.requested())),
                new Fact("address", GuestLines.address(guest)),
                new Fact(
                        "failover",
                        protection == null
                                ? ""
                                : (protection.isReady() ? "ready: " : "not ready: ")
                                        + situation.masked(protection.says())),
                new Fact("last outage", GuestLines.outage(overview.lastOutages().get(guest.name()))),
                new Fact("note", situation.masked(GuestLines.note(overview, guest))));
    }

    static List<Fact> of(NodeState node) {
        return present(
                new Fact("guard", node.guardKind()),
                new Fact("network paths", node.isLive() && node.guard() != null ? paths(node.guard()) : ""),
                new Fact("fence levels", levels(node)),
                new Fact(
                        "incarnation",
                        node.incarnation() == null ? "" : node.incarnation().toString()),
                node.poolVerdict() == null
                        ? new Fact("disk", "")
                        : new Fact(node.poolVerdict().health().noun(), DiskFindings.says(node)));
    }

    static List<Fact> ofHardwareAndSnapshots(GuestState guest) {
        List<Fact> facts = new ArrayList<>(
                guest.spec().machine() == null
                        ? List.of()
                        : hardware(guest.spec().machine(), guest.disks()));
        guest.snapshots()
                .forEach(each -> facts.add(new Fact(
                        "snapshot",
                        "%s, by %s at %s, %s"
                                .formatted(
                                        each.name(),
                                        each.who(),
                                        each.at().truncatedTo(ChronoUnit.SECONDS),
                                        each.isTaken() ? "on " + String.join(", ", each.nodes()) : "being taken"))));
        guest.rollback().ifPresent(name -> facts.add(new Fact("rollback", "to " + name + " at its next start")));
        return facts;
    }

    private static List<Fact> hardware(MachineSpec machine, Map<String, Long> sizes) {
        List<Fact> facts = new ArrayList<>(present(
                new Fact("processors", machine.cpus() + ", " + machine.cpu() + ", " + word(machine.accelerator())),
                new Fact("memory", Size.of(machine.memoryBytes())),
                new Fact(
                        "firmware",
                        machine.firmware()
                                + (machine.secureBoot() ? ", Secure Boot" : "")
                                + (machine.tpm() ? ", TPM" : "")),
                new Fact("type", machine.type()),
                new Fact("uuid", machine.uuid())));
        for (MachineDisk disk : machine.disks()) {
            Long size = sizes.getOrDefault(disk.file(), disk.sizeBytes());
            facts.add(new Fact(
                    word(disk.kind()),
                    disk.file() + ", " + word(disk.bus()) + (size == null ? "" : ", " + Size.of(size))));
        }
        machine.network()
                .forEach(card -> facts.add(new Fact(
                        "network",
                        word(card.model())
                                + (card.bridge() == null
                                        ? ", forwarded ports "
                                                + String.join(
                                                        ", ", card.forward().keySet())
                                        : " on " + card.bridge())
                                + (card.vlan() == null ? "" : ", VLAN " + card.vlan()))));
        return facts;
    }

    private static String paths(GuardReport guard) {
        return guard.paths().entrySet().stream()
                .map(peer -> peer.getValue().working() + " to " + peer.getKey()
                        + (peer.getValue().lost().isEmpty()
                                ? ""
                                : " (lost: " + String.join(", ", peer.getValue().lost()) + ")"))
                .collect(Collectors.joining(", "));
    }

    private static String levels(NodeState node) {
        return node.fencingOrNone().levels().entrySet().stream()
                .map(level -> level.getKey()
                        + (FenceFindings.works(node.name(), level.getValue()) ? " (usable)" : " (not usable)"))
                .collect(Collectors.joining(", "));
    }

    private static String limit(Duration loss) {
        return loss == null ? "no limit" : loss.isZero() ? "nothing" : DurationText.of(loss);
    }

    private static String backup(BackupPolicy policy) {
        return policy == null
                ? ""
                : "to " + policy.to() + " every " + DurationText.of(policy.every())
                        + (policy.at() == null
                                ? ""
                                : " at " + policy.at() + " " + Objects.requireNonNullElse(policy.zone(), "UTC"))
                        + (policy.prove() == null
                                ? ", proofs are off"
                                : ", a proof every " + DurationText.of(policy.prove()));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static List<Fact> present(Fact... facts) {
        return Stream.of(facts)
                .filter(fact -> fact.value() != null && !fact.value().isEmpty())
                .toList();
    }
}
