package dev.holdfast.operations.guest;

import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.decide.placement.GuestLinks;
import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.spec.SpecDifference;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Adds a guest, or changes its specification. */
public record GuestDeclaration(OperationContext context) {

    /**
     * What the cluster says to the specification.
     *
     * @param atNextStart the keys that a running guest takes on only later
     */
    public record Result(Operator.Answer answer, List<String> atNextStart) {}

    /**
     * A change that the cluster has accepted.
     *
     * @param changes in words
     * @param atNextStart the keys that a running guest takes on only later
     */
    public record Changed(List<String> changes, List<String> atNextStart) {}

    /**
     * Declares a guest. It continues with the data of a removed guest of that name.
     *
     * @param replace whether it may replace the specification of a guest that exists
     * @param fresh start with an empty volume, even if a removed guest left data
     */
    public Result add(GuestSpec spec, boolean replace, boolean fresh) {
        return add(spec, replace, fresh, new StateReader(context.access()).stateOrEmpty());
    }

    /** Adds or changes a guest, unless it is already as wanted: then nothing is written, and the result is empty. */
    public Optional<Result> match(WantedGuest wanted) {
        ClusterState state = new StateReader(context.access()).state();
        GuestState known = state.guests().get(wanted.spec().name());
        GuestSpec spec = wanted.specFor(known);
        return isInForce(preview(spec, state), known) ? Optional.empty() : Optional.of(add(spec, true, false, state));
    }

    /** @param known null if there is no such guest */
    public static boolean isInForce(GuestSpec preview, GuestState known) {
        return known != null && !known.removing() && preview.equals(known.specInForce());
    }

    /**
     * The specification with all that {@link #add} would fill in. Nothing is written or said.
     *
     * @throws Failure if it is refused before the cluster is asked
     */
    public GuestSpec preview(GuestSpec spec, ClusterState state) {
        OperationContext silent = new OperationContext(context.operator(), context.connect(), context.data(), _ -> {});
        GuestState known = state.guests().get(spec.name());
        GuestSpec addressed = addressed(spec, known, state);
        if (known == null) {
            requireRoom(state.guests().size());
            return FixedHardware.of(silent, addressed, null, state);
        }
        GuestSpec checked =
                new SpecChange(silent, known, FixedHardware.of(silent, addressed, known.spec(), state)).checked();
        return checked.storedAs() == null
                ? checked.with(GuestSpec::storedAs, known.spec().storedAs())
                : checked;
    }

    private GuestSpec addressed(GuestSpec spec, GuestState known, ClusterState state) {
        return new GuestAddresses(context.config().reach(), state.guests().values())
                .addressed(SpecText.unmasked(spec, known));
    }

    private Result add(GuestSpec spec, boolean replace, boolean fresh, ClusterState state) {
        GuestState known = state.guests().get(spec.name());
        if (known == null) {
            requireRoom(state.guests().size());
        } else if (!replace) {
            throw Failure.failed("guest " + spec.name()
                    + " already exists. Change it with 'guest set', or add --replace to use this file");
        }
        GuestSpec addressed = addressed(spec, known, state);
        warnOfNetwork(addressed, state);
        return known == null
                ? new Result(addNew(addressed, state, fresh), List.of())
                : new SpecChange(context, known, FixedHardware.of(context, addressed, known.spec(), state)).declare();
    }

    /** @param assignments each as {@code probe.timeout=2s}; an empty value restores the default */
    public Result set(String guest, List<String> assignments) {
        GuestState known = KnownGuest.named(context.access(), guest);
        SpecEdit edit = new SpecEdit(known.specInForce());
        assignments.forEach(edit::set);
        GuestSpec changed = completed(known, edit, assignments);
        // As a file does, a whole list that leaves the serial numbers out keeps them.
        boolean isRetyped =
                assignments.stream().anyMatch(each -> each.startsWith("machine=") || each.startsWith("machine.disks="));
        boolean hadMachine = known.spec().machine() != null;
        return new SpecChange(
                        context,
                        known,
                        isRetyped && hadMachine ? FixedHardware.of(changed, known.spec(), List.of()) : changed)
                .declare();
    }

    /**
     * Changes some keys, and leaves the others as they are at this moment.
     *
     * @param values is given the present specification, and returns what to {@link SpecEdit#put}
     * @throws Failure if it is refused
     */
    public Changed change(String guest, Function<GuestSpec, Map<String, Object>> values) {
        GuestState known = KnownGuest.named(context.access(), guest);
        GuestSpec before = known.specInForce();
        Map<String, Object> wanted = values.apply(before);
        SpecEdit edit = new SpecEdit(before);
        wanted.forEach(edit::put);
        GuestSpec changed = completed(known, edit, wanted.keySet());
        new SpecChange(context, known, changed).declare().answer().orFailed();
        return new Changed(SpecDifference.between(before, changed), NextStart.keys(known, changed));
    }

    /** @param edited each begins with a key */
    private GuestSpec completed(GuestState known, SpecEdit edit, Collection<String> edited) {
        GuestSpec changed = SpecText.unmasked(edit.done(), known);
        if (changed.machine() != null && edited.stream().anyMatch(key -> key.startsWith("machine"))) {
            changed = ProcessorChoice.ofEdit(changed, new StateReader(context.access()).state(), context::say);
        }
        return new GuestAddresses(context.config().reach(), List.of(known)).addressed(changed);
    }

    private Operator.Answer addNew(GuestSpec spec, ClusterState state, boolean fresh) {
        boolean isImported = isImported(spec);
        if (isImported) {
            FirstStart.requireFound(state, spec.name(), spec.storageName());
        }
        boolean isOther =
                spec.storedAs() != null && !StorageNames.of(state, spec.name()).equals(Optional.of(spec.storedAs()));
        Optional<LeftData.Left> earlier = fresh || isImported || isOther
                ? Optional.empty()
                : LeftData.of(spec.name(), state, context.access(), context::journal);
        Optional<EarlierData> left = earlier.map(LeftData.Left::data);
        GuestSpec fixed =
                FixedHardware.of(context, spec, earlier.map(LeftData.Left::spec).orElse(null), state);
        String first = spec.nodes().allowed().stream().findFirst().orElse(null);
        sayLimits(spec, left.map(EarlierData::node).orElse(first), fresh);
        if (fresh || isImported) {
            RemovedGuest.find(context, spec.name(), state).stream()
                    .flatMap(removed -> (fresh ? removed.inTheWay() : removed.warnings("the imported data")).stream())
                    .forEach(warning -> context.say("warning: " + warning));
        }
        Operator.Answer answer =
                FailoverWarning.declare(context, fixed, () -> context.operator().add(fixed, left.orElse(null), fresh));
        if (left.isEmpty() || !answer.accepted()) {
            return answer;
        }
        return answer.withText(answer.text()
                + "; it continues with the data of the removed guest of that name. The newest data is on "
                + left.get().newestOn().orElse(left.get().node())
                + ". If you deleted that data on purpose, remove the guest and add it with --fresh");
    }

    /** @param node where its data is, if it has any; null for any node of this host */
    private void sayLimits(GuestSpec spec, String node, boolean fresh) {
        Optional<TargetNode> here = here(node);
        VolumeLimits limits = here.map(VolumeLimits::of)
                .orElseGet(() -> new VolumeLimits(context.config().dataset().isEmpty(), false));
        long bytes = fresh || !limits.directories()
                ? 0
                : here.map(found -> found.dataOf(spec.name())).orElse(0L);
        limits.warning(spec, bytes)
                .ifPresentOrElse(
                        warning -> context.say("warning: " + warning),
                        () -> limits.note(spec)
                                .ifPresent(note -> context.progress().hint("note: " + note)));
    }

    private void warnOfNetwork(GuestSpec spec, ClusterState state) {
        if (spec.network() != null) {
            state.nodes().values().stream()
                    .filter(node -> node.isLive() && spec.allows(node.name()) && !state.isGuestless(node.name()))
                    .flatMap(node -> Optional.ofNullable(Reason.textOf(GuestLinks.refusal(spec, node)))
                            .or(() -> GuestLinks.doubt(spec, node))
                            .stream())
                    .forEach(doubt -> context.say("warning: " + doubt + "; check 'address' and 'interface'"));
        }
    }

    private Optional<TargetNode> here(String node) {
        try {
            return Optional.of(TargetNode.find(context.data(), node));
        } catch (Failure notOfThisHost) {
            return Optional.empty();
        }
    }

    /** @throws Failure if there are as many guests as a cluster may have */
    static void requireRoom(int guests) {
        if (guests >= GuestLimit.MOST) {
            throw Failure.failed("the cluster has " + guests + " guests, and the limit is " + GuestLimit.MOST + ". "
                    + "Remove a guest or create another cluster. Nothing was written");
        }
    }

    /** Whether 'guest import' has brought data for it to the node that its file names: that is newer than what was left. */
    private boolean isImported(GuestSpec spec) {
        List<String> nodes = spec.nodes().allowed();
        try {
            return nodes.size() == 1
                    && TargetNode.find(context.data(), nodes.getFirst())
                                    .staged(spec.storageName())
                                    .stage()
                            != StagedVolume.Stage.NOTHING;
        } catch (Failure | IOException notOfThisHost) {
            return false;
        }
    }
}
