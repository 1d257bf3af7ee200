package dev.holdfast.gateway;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineUser;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.messaging.security.Program;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.spec.GuestSpecText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a program may ask for. It has no second factor, so nothing that it declares may run on a host or read a host's files. */
final class ProgramRights {
    /** The keys of a guest's file that a program may set, with all below them. A key of a later release is refused until it is here. */
    private static final Set<String> HARMLESS_KEYS = Set.of(
            "name",
            "memory",
            "cpus",
            "volume",
            "address",
            "port",
            "maxDataLoss",
            "requestedState",
            "stopGrace",
            "drill",
            "after",
            "afterLimit",
            "requires",
            "priority",
            "stopOnBattery",
            "machine",
            "restart",
            "nodes",
            "backup",
            "probe.kind",
            "probe.interval",
            "probe.timeout",
            "probe.failuresBeforeDown",
            "probe.startWithin",
            "probe.path",
            "probe.leastStatus",
            "probe.mostStatus",
            "replication.interval",
            "replication.targets",
            "replication.maxPause",
            "replication.keep",
            "replication.keepTargets",
            "replication.keepDivergent",
            "replication.hookTimeout",
            "replication.onHookFailure",
            "replication.mode");

    /** Any, loopback and link-local. */
    private static final Pattern LOCAL_ADDRESS = Pattern.compile("(0|127|169\\.254)\\.");

    private static final String ASK_A_PERSON = ". Ask an administrator to do this";

    /** A part of a specification that only a person may declare. */
    private record Privileged(String key, String reason) {}

    private ProgramRights() {}

    /** @param known the guest that the request is about; null if there is none */
    static void check(RequestRecord received, ProgramRequest asked, @Nullable GuestState known, Instant now)
            throws InvalidRequest {
        String name = received.account();
        Program program = received.program();
        OperatorCommand.Request request = asked.request();
        if (program.isExpiredAt(now)) {
            throw new InvalidRequest(
                    asked.id(),
                    null,
                    "the account " + name + " expired at " + program.expires()
                            + ". An administrator can run './holdfast security user renew " + name + "'");
        }
        Role needed = Role.neededFor(request);
        if (program.role().compareTo(needed) < 0) {
            throw new InvalidRequest(
                    asked.id(),
                    "request",
                    name + " has the role " + program.role() + ", but this needs the role " + needed);
        }
        if (!(request instanceof OperatorCommand.GuestRequest)
                && !program.guests().contains(Program.ALL_GUESTS)) {
            throw new InvalidRequest(asked.id(), "node", "this moves every guest of the node, and " + scope(received));
        }
        if (!program.covers(request.target())) {
            String field = asked.guest() == null ? "guest" : "spec.name";
            throw new InvalidRequest(asked.id(), field, field + " '" + request.target() + "': " + scope(received));
        }
        if (asked.guest() != null) {
            checkDeclaration(received, asked.id(), asked.guest().spec(), known == null ? null : known.spec());
        } else if (request instanceof OperatorCommand.RemoveGuest && known != null) {
            checkChangeOf(known.spec(), asked.id(), "guest");
        }
    }

    /**
     * What a person has added to a guest may act on its files, and must not be taken away either. That holds for the data of a removed
     * guest too: a guest that was no VM may have left links to files of the host.
     */
    static void checkChangeOf(GuestSpec existing, @Nullable String id, String field) throws InvalidRequest {
        Optional<Privileged> found = privileged(existing, existing);
        if (found.isPresent()) {
            throw new InvalidRequest(
                    id,
                    field,
                    "a person has declared " + existing.name() + " with "
                            + found.get().key() + ", which " + found.get().reason() + ASK_A_PERSON);
        }
    }

    private static void checkDeclaration(
            RequestRecord received, @Nullable String id, GuestSpec spec, @Nullable GuestSpec before)
            throws InvalidRequest {
        Optional<Privileged> found = privileged(spec, before);
        if (found.isPresent()) {
            String field = "spec." + found.get().key();
            throw new InvalidRequest(id, field, field + " " + found.get().reason() + ASK_A_PERSON);
        }
        if (before != null) {
            checkChangeOf(before, id, "spec.name");
        }
        Set<String> kept = before == null ? Set.of() : Set.copyOf(boundGuests(before));
        for (String other : boundGuests(spec)) {
            if (!received.program().covers(other) && !kept.contains(other)) {
                throw new InvalidRequest(
                        id, "spec.nodes", "spec.nodes has a rule that can move " + other + ", and " + scope(received));
            }
        }
    }

    private static List<String> boundGuests(GuestSpec spec) {
        NodeRules rules = spec.nodes();
        return Stream.of(rules.together(), rules.apart(), rules.preferTogether(), rules.preferApart())
                .flatMap(List::stream)
                .toList();
    }

    private static Optional<Privileged> privileged(GuestSpec spec, @Nullable GuestSpec before) {
        if (spec.machine() == null) {
            return Optional.of(
                    new Privileged("command", "runs on the host, and a program may declare only virtual machines"));
        }
        if (spec.probe() instanceof ProbeSpec.Command || spec.probe() instanceof ProbeSpec.Sql) {
            return Optional.of(
                    new Privileged("probe.kind", "runs code on the host: a program may use tcp, http, rdp or agent"));
        }
        if (!(before == null ? List.<String>of() : hostPaths(before)).containsAll(hostPaths(spec))) {
            return Optional.of(
                    new Privileged("machine.disks", "names a path of the host, which a program may keep but not add"));
        }
        if (!(before == null ? List.<String>of() : hostPorts(before)).containsAll(hostPorts(spec))) {
            return Optional.of(new Privileged(
                    "machine.network", "forwards a port of the host, which a program may keep but not add"));
        }
        boolean isNewAddress =
                spec.address() != null && (before == null || !spec.address().equals(before.address()));
        if (isNewAddress && LOCAL_ADDRESS.matcher(spec.address()).lookingAt()) {
            return Optional.of(
                    new Privileged("address", "is local to the host, so the probe would ask the host's own services"));
        }
        return keysOf(GuestSpecText.fields(before == null ? spec : withoutAssigned(spec, before)))
                .findFirst()
                .map(key -> new Privileged(key, "acts on the host, and a program may not set it"));
    }

    /** A program may repeat the storage name and the user that its guest was given. */
    private static GuestSpec withoutAssigned(GuestSpec spec, GuestSpec before) {
        boolean keepsVolume = Objects.equals(before.storedAs(), spec.storedAs());
        boolean keepsUser = MachineUser.assigned(spec).isPresent()
                && MachineUser.assigned(spec).equals(MachineUser.assigned(before));
        GuestSpec asked = keepsUser ? spec.with(GuestSpec::runAs, null) : spec;
        return keepsVolume ? asked.with(GuestSpec::storedAs, null) : asked;
    }

    /** The keys that are set and are not harmless. */
    private static Stream<String> keysOf(Map<String, Object> fields) {
        return fields.entrySet().stream()
                .filter(field -> !HARMLESS_KEYS.contains(field.getKey()))
                .flatMap(field -> field.getValue() instanceof Map<?, ?> section
                                && !field.getKey().equals("environment")
                        ? section.entrySet().stream()
                                .filter(inner -> isSet(inner.getValue()))
                                .map(inner -> field.getKey() + "." + inner.getKey())
                        : Stream.of(field.getKey()).filter(_ -> isSet(field.getValue())))
                .filter(key -> !HARMLESS_KEYS.contains(key));
    }

    private static boolean isSet(Object value) {
        return !List.of().equals(value) && !Map.of().equals(value);
    }

    private static List<String> hostPaths(GuestSpec spec) {
        return Stream.ofNullable(spec.machine())
                .flatMap(machine -> machine.disks().stream())
                .map(MachineDisk::file)
                .filter(file -> !MachineDisk.isInVolume(file))
                .toList();
    }

    /** QEMU listens on each, and another guest or the node may need it after a failover. */
    private static List<String> hostPorts(GuestSpec spec) {
        return Stream.ofNullable(spec.machine())
                .flatMap(machine -> machine.network().stream())
                .flatMap(card -> card.forward().keySet().stream())
                .map(port -> spec.address() + ":" + port)
                .toList();
    }

    private static String scope(RequestRecord received) {
        List<String> guests = received.program().guests();
        return received.account() + " may change "
                + (guests.isEmpty() ? "no guest" : "only the guests " + String.join(", ", guests));
    }
}
