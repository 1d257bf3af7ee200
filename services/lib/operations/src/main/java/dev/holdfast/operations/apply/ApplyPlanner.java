package dev.holdfast.operations.apply;

import dev.holdfast.core.decide.placement.Affinity;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.guest.FirstStart;
import dev.holdfast.operations.guest.GuestDeclaration;
import dev.holdfast.operations.guest.LeftData;
import dev.holdfast.operations.guest.NextStart;
import dev.holdfast.operations.imports.CloudImageSource;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.spec.SpecDifference;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.DryRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plans each change on a copy of the state, with the decision maker's own rules. So a refusal comes before anything is written. */
public final class ApplyPlanner {
    private final OperationContext context;
    private final @Nullable String node;
    private final ClusterState before;
    private ClusterState state;

    /** @param node gets the cloud images; null for the first node of this host that a guest allows */
    public ApplyPlanner(OperationContext context, ClusterState state, @Nullable String node) {
        this.context = context;
        this.node = node;
        this.before = state;
        this.state = state;
    }

    /** @throws Failure naming each file that would be refused */
    public ApplyPlan plan(List<GuestFile> files) {
        List<ApplyPlan.Step> steps = new ArrayList<>();
        List<GuestFile> left = inOrder(files);
        Map<GuestFile, String> refused = new LinkedHashMap<>();
        // One guest may need a port that a later file gives up, so those that are refused get another turn.
        for (int planned = -1; steps.size() > planned && !left.isEmpty(); left = List.copyOf(refused.keySet())) {
            planned = steps.size();
            refused.clear();
            for (GuestFile file : left) {
                try {
                    steps.add(step(file));
                } catch (Failure | InvalidGuestSpec failure) {
                    refused.put(file, file.path() + ": " + failure.getMessage());
                }
            }
        }
        ApplyPlan.refuseIfAny(List.copyOf(refused.values()));
        Set<String> named = files.stream().map(GuestFile::guest).collect(Collectors.toSet());
        return new ApplyPlan(
                steps,
                before.guests().keySet().stream()
                        .filter(guest -> !named.contains(guest))
                        .toList());
    }

    /** A guest comes after those that it starts after. Guests that name their address come first, before the others are given one. */
    static List<GuestFile> inOrder(List<GuestFile> files) {
        Map<String, GuestFile> unplaced = new HashMap<>();
        files.forEach(file -> unplaced.put(file.guest(), file));
        List<GuestFile> ordered = new ArrayList<>();
        files.stream()
                .sorted(Comparator.comparing(file -> file.wanted().spec().address() == null))
                .forEach(file -> place(file.guest(), unplaced, ordered));
        return ordered;
    }

    private static void place(String guest, Map<String, GuestFile> unplaced, List<GuestFile> ordered) {
        GuestFile file = unplaced.remove(guest);
        if (file != null) {
            file.wanted().spec().predecessors().forEach(other -> place(other, unplaced, ordered));
            ordered.add(file);
        }
    }

    private ApplyPlan.Step step(GuestFile file) {
        GuestState known = before.guests().get(file.guest());
        GuestSpec spec = new GuestDeclaration(context).preview(file.wanted().specFor(known), state);
        if (file.image() != null && (known == null || awaitsImage(known))) {
            return firstStart(file, file.image(), spec, known);
        }
        if (known == null) {
            declare(spec);
            return new ApplyPlan.Step(file, ApplyPlan.Action.ADD, List.of(), List.of(), null);
        }
        if (GuestDeclaration.isInForce(spec, known)) {
            return new ApplyPlan.Step(file, ApplyPlan.Action.NONE, List.of(), List.of(), null);
        }
        declare(spec);
        List<String> changes = new ArrayList<>(SpecDifference.between(known.specInForce(), spec));
        if (known.removing()) {
            changes.addFirst("its removal is taken back");
        }
        return new ApplyPlan.Step(file, ApplyPlan.Action.CHANGE, changes, NextStart.keys(known, spec), null);
    }

    /** Whether it has never run. After a first start that failed, only the node with its image may still run it. */
    static boolean awaitsImage(GuestState guest) {
        return guest.lastWriter() == null
                || !guest.lastWriter().confirmed()
                        && guest.spec().nodes().allowed().size() == 1;
    }

    private ApplyPlan.Step firstStart(
            GuestFile file, CloudImageSource image, GuestSpec spec, @Nullable GuestState known) {
        List<String> boundTo = known == null ? List.of() : known.spec().nodes().allowed();
        boolean isAsWanted = boundTo.size() == 1
                && spec.requestedState() != RequestedState.STARTED
                && GuestDeclaration.isInForce(FirstStart.tiedTo(boundTo.getFirst(), spec), known);
        ApplyPlan.Step none = new ApplyPlan.Step(file, ApplyPlan.Action.NONE, List.of(), List.of(), null);
        if (isAsWanted && here(boundTo.getFirst()).isEmpty()) {
            return none;
        }
        TargetNode target = boundTo.size() == 1 ? TargetNode.find(context.data(), boundTo.getFirst()) : imageNode(spec);
        if (known == null) {
            requireNoEarlierData(spec, target);
        }
        boolean copies = !CloudImageSource.hasVolume(target, spec.name()) && image.isNeededOn(target, spec);
        if (isAsWanted && !copies) {
            return none;
        }
        if (!state.node(target.name()).isLive()) {
            throw Failure.failed("cloudInit needs node " + target.name()
                    + ", which is not running. Start it, or choose another with --node");
        }
        declare(FirstStart.tiedTo(target.name(), spec));
        if (spec.requestedState() == RequestedState.STARTED) {
            declare(spec);
        }
        String what = copies
                ? "its first disk is copied from " + image.image() + " to"
                : "it still waits for its first start on";
        ApplyPlan.Action action = known == null ? ApplyPlan.Action.ADD : ApplyPlan.Action.CHANGE;
        return new ApplyPlan.Step(file, action, List.of(what + " node " + target.name()), List.of(), target);
    }

    /** The replicas of the new guest would replace those of the removed one. */
    private void requireNoEarlierData(GuestSpec spec, TargetNode target) {
        FirstStart.requireFound(state, spec.name(), spec.storageName());
        if (CloudImageSource.hasVolume(target, spec.name())
                || LeftData.of(spec.name(), before, context.access(), context::journal)
                        .isPresent()) {
            throw Failure.badInput("cloudInit: the nodes still have the data of a removed guest " + spec.name()
                    + ". To go on with that data, remove the section. To delete it, run './holdfast guest remove "
                    + spec.name()
                    + " --delete-data'");
        }
    }

    /** One where its first start moves no other guest. */
    private TargetNode imageNode(GuestSpec spec) {
        GuestState guest = GuestState.declared(spec);
        ClusterState withGuest = state.withGuest(guest);
        List<String> allowed = Stream.concat(
                        spec.nodes().preferred().stream(), state.settings().nodesForGuests().stream())
                .filter(name -> spec.allows(name) && Affinity.broken(withGuest, guest, name) == null)
                .distinct()
                .toList();
        if (allowed.isEmpty()) {
            throw Failure.badInput(
                    "nodes: its rules leave no node for its first start. Change them, or move the guests that they name");
        }
        return (node == null
                        ? allowed.stream().flatMap(name -> here(name).stream())
                        : Stream.of(TargetNode.find(context.data(), node)))
                .filter(target -> allowed.contains(target.name()))
                .findFirst()
                .orElseThrow(() -> Failure.badInput(
                        "cloudInit copies an image to a node, so run this command on the host of one of "
                                + String.join(", ", allowed)
                                + (node == null ? "" : ", and name that one with --node")));
    }

    private Optional<TargetNode> here(String name) {
        try {
            return Optional.of(TargetNode.find(context.data(), name));
        } catch (Failure notOnThisHost) {
            return Optional.empty();
        }
    }

    private void declare(GuestSpec spec) {
        if (!context.operator().canDeclare(spec)) {
            throw Failure.failed(
                    "it uses a feature of this release. When all nodes run this release, run './holdfast schemas register'");
        }
        DryRun run = DryRun.of(state, spec);
        if (!run.answer().accepted()) {
            throw Failure.failed(run.answer().answer());
        }
        state = run.after();
    }
}
