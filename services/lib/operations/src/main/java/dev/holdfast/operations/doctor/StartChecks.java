package dev.holdfast.operations.doctor;

import dev.holdfast.core.decide.placement.PlacementRules;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.readiness.NodeChecks;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Whether each node that may run a guest could start it, so that nobody learns it from a failover. */
final class StartChecks {

    private StartChecks() {}

    /** Empty for a program while no node reports its checks. */
    static Optional<Check> of(ClusterState state, GuestState guest) {
        boolean isMachine = guest.spec().machine() != null;
        if (!isMachine && !NodeChecks.areOn(state)) {
            return Optional.empty();
        }
        List<String> able = new ArrayList<>();
        List<String> lacking = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (String node :
                state.settings().nodes().stream().filter(guest::allows).toList()) {
            String lack = PlacementRules.lack(state, guest, node);
            if (lack != null) {
                lacking.add(lack);
            } else if (state.node(node).isLive() && NodeChecks.isCurrent(state.node(node))) {
                able.add(node);
            } else {
                unknown.add(node);
            }
        }
        List<String> says =
                new ArrayList<>(able.isEmpty() ? List.of() : List.of("can run on " + String.join(", ", able)));
        says.addAll(lacking);
        if (NodeChecks.areOn(state) && !unknown.isEmpty()) {
            says.add("no current readiness check of " + String.join(", ", unknown));
        } else if (says.isEmpty()) {
            says.add("heartbeats show no lack; the nodes check the rest after 'schemas register'");
        }
        return Optional.of(Check.of(
                verdict(lacking.size(), able.size() + unknown.size()),
                isMachine ? "machine" : "start",
                guest.name(),
                String.join("; ", says),
                "all allowed nodes can run it",
                "install what these nodes lack, or exclude them with 'guest set " + guest.name()
                        + " nodes.allowed=[…]'"));
    }

    /** That a node is away, or that a failover depends on one without a check, other checks say. */
    private static Verdict verdict(int lacking, int others) {
        if (lacking == 0) {
            return Verdict.OK;
        }
        return others > 1 ? Verdict.WARN : Verdict.FAIL;
    }

    /** A note for each disc that is not on this machine, if that is a node. */
    static List<Check> discsOnThisMachine(ClusterState state) {
        return state.guests().values().stream()
                .filter(guest -> guest.spec().machine() != null)
                .flatMap(guest -> guest.spec().machine().disks().stream()
                        .map(MachineDisk::file)
                        .filter(file -> file.startsWith("/") && !Files.exists(Path.of(file)))
                        .map(file -> Check.note(
                                "disc",
                                guest.name(),
                                file + " is not on this host: " + guest.name() + " starts here with an empty drive",
                                "copy the image here, or take the disc out of the guest's file")))
                .toList();
    }
}
