package dev.holdfast.operations.takeover;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.decide.order.GuestOrdering;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.operations.restore.AdaptedSpec;
import dev.holdfast.qemu.command.Prerequisites;
import dev.holdfast.qemu.command.ProcessorModels;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.storage.takeover.LocalCopy;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Works out what becomes of each guest at a takeover. It only reads.
 *
 * @param state of the old cluster
 */
public record TakeoverPlanner(String node, NodeFolder folder, ClusterState state, VolumeDriver driver) {

    /** In the order in which they start. */
    public List<GuestTakeover> plan(TakeoverOptions options) throws IOException {
        List<String> names = inStartOrder();
        options.requireKnown(names);
        List<GuestTakeover> guests = new ArrayList<>();
        long plannedBytes = 0;
        for (String name : names) {
            GuestState guest = guest(name);
            AdaptedSpec adapted = requested(guest, withoutNodeRules(guest.specInForce()), options)
                    .set(options.assignmentsOf(name));
            LocalCopy copy = LocalCopy.of(guest, node, driver, state.epochs());
            GuestSpec spec = adapted.spec();
            boolean isDeclared = !(copy instanceof LocalCopy.Nothing) || hasNoDataElsewhere(guest);
            boolean starts = isDeclared && spec.requestedState() == RequestedState.STARTED;
            String obstacle = starts ? obstacle(spec, plannedBytes) : null;
            plannedBytes += starts && obstacle == null && spec.machine() != null
                    ? spec.machine().memoryBytes()
                    : 0;
            guests.add(new GuestTakeover(guest, spec, copy, isDeclared, adapted.notes(), obstacle));
        }
        return guests;
    }

    /** Until its first start, an imported or restored guest is allowed only on the node that has its data. */
    private boolean hasNoDataElsewhere(GuestState guest) {
        return guest.lastWriter() == null
                && guest.spec().nodes().allowed().stream().allMatch(node::equals);
    }

    private GuestState guest(String name) {
        return Objects.requireNonNull(state.guests().get(name));
    }

    /** By priority, and each after those that it waits for. */
    private List<String> inStartOrder() {
        Set<String> ordered = new LinkedHashSet<>();
        GuestOrdering.byPriority(state, state.guests().keySet()).forEach(name -> add(name, ordered));
        return List.copyOf(ordered);
    }

    /** The decision maker has refused every circle. */
    private void add(String name, Set<String> ordered) {
        GuestState guest = state.guests().get(name);
        if (guest != null && !guest.removing() && !ordered.contains(name)) {
            guest.spec().predecessors().forEach(earlier -> add(earlier, ordered));
            ordered.add(name);
        }
    }

    /** These rules name nodes that are gone, or need a second one. */
    private AdaptedSpec withoutNodeRules(GuestSpec spec) {
        Map<String, List<String>> rules = new LinkedHashMap<>();
        rules.put("nodes.allowed", spec.nodes().allowed());
        rules.put("nodes.preferred", spec.nodes().preferred());
        rules.put("nodes.apart", spec.nodes().apart());
        rules.put("replication.targets", spec.replication().targets());
        rules.values().removeIf(List::isEmpty);
        rules.remove("nodes.allowed", List.of(node));
        AdaptedSpec relaxed = new AdaptedSpec(spec)
                .set(rules.keySet().stream().map(key -> key + "=").toList());
        String restoring = rules.entrySet().stream()
                .map(rule -> "'" + rule.getKey() + "=" + rule.getValue() + "'")
                .collect(Collectors.joining(" "));
        return rules.isEmpty()
                ? relaxed
                : relaxed.with(
                        relaxed.spec(),
                        "its rules about nodes are left out. With three hosts, restore them: holdfast guest set "
                                + spec.name() + " " + restoring);
    }

    private static AdaptedSpec requested(GuestState guest, AdaptedSpec adapted, TakeoverOptions options) {
        GuestSpec stopped = adapted.spec().with(GuestSpec::requestedState, RequestedState.STOPPED);
        if (guest.replacement() != null) {
            return adapted.with(
                    stopped,
                    "it stays stopped, because a restore or rollback was not finished. Repeat that, or start it");
        }
        if (guest.requested() == RequestedState.STARTED && options.except().contains(guest.name())) {
            return adapted.with(stopped, "it stays stopped. Start it with: holdfast guest start " + guest.name());
        }
        return guest.requested() == RequestedState.STARTED
                ? adapted
                : adapted.with(adapted.spec(), "it was not started, and stays so");
    }

    private @Nullable String obstacle(GuestSpec spec, long plannedBytes) {
        List<String> secrets =
                new AdaptedSpec(spec).missingSecrets(file -> file.contains("${") || Files.exists(Path.of(file)));
        if (!secrets.isEmpty()) {
            return "this host lacks the password file " + String.join(", ", secrets);
        }
        if (spec.machine() == null) {
            return null;
        }
        try {
            Lookups lookups = Lookups.fresh();
            Prerequisites.check(spec, MachineSockets.of(folder.run(), spec.name()), lookups);
            ProcessorModels.require(spec.machine(), lookups);
        } catch (IOException | InvalidGuestSpec lack) {
            return lack.getMessage();
        }
        MachineHost host = state.node(node).host();
        Reason lack = host == null ? null : host.lacks(spec.machine(), plannedBytes);
        return lack == null ? null : "this host " + lack.text();
    }
}
