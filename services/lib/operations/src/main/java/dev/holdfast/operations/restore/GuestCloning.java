package dev.holdfast.operations.restore;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.guest.FirstStart;
import dev.holdfast.operations.guest.UserAssignment;
import dev.holdfast.operations.imports.CloudInitOfCopy;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.util.List;

/**
 * Makes a new, stopped guest of a named snapshot, with an identity of its own.
 *
 * @param node on this host; it must hold the snapshot
 */
public record GuestCloning(OperationContext context, TargetNode node, ProgressListener progress) {

    private static final long SAY_EVERY = 1L << 30;

    /** @param address null to get one, or to use other ports at the address of its node */
    public Operator.Answer run(String guest, String snapshot, String name, String address) {
        ClusterState state = new StateReader(context.access()).state();
        GuestState original = KnownGuest.named(state.guests(), guest);
        NamedSnapshot source = original.snapshot(snapshot)
                .filter(NamedSnapshot::isTaken)
                .orElseThrow(() ->
                        Failure.badInput("%s has no snapshot '%s'. List them with './holdfast guest snapshots %1$s'"
                                .formatted(guest, snapshot)));
        if (!source.nodes().contains(node.name())) {
            throw Failure.failed("snapshot %s is only on %s. Run this there, with --node"
                    .formatted(snapshot, String.join(", ", source.nodes())));
        }
        AdaptedSpec copy = new CopySpec(
                        UserAssignment.in(state).copied(original.spec()),
                        context.config().reach(),
                        state.guests().values())
                .named(name, address);
        if (state.guests().containsKey(name) || new FirstStart(context, node).isDeclared(name)) {
            throw Failure.failed("guest " + name + " already exists. Choose another name");
        }
        stage(original.spec().storageName(), source, copy.spec());
        Operator.Answer answer =
                context.operator().add(AdaptedSpec.tied(copy.spec(), List.of(node.name()), List.of()), null, false);
        if (!answer.accepted()) {
            discard(name);
            return answer;
        }
        copy.notes().forEach(progress);
        return answer.withText(
                ("%1$s is added on %2$s, stopped and without backups. Start it with './holdfast guest start %1$s'. "
                                + "After it has run, allow other nodes with './holdfast guest set %1$s nodes.allowed='")
                        .formatted(name, node.name()));
    }

    private void stage(String volume, NamedSnapshot source, GuestSpec copy) {
        String name = copy.name();
        try {
            if (!StagedVolume.isEmpty(node.live(name)) || node.staged(name).stage() == StagedVolume.Stage.WHOLE) {
                throw Failure.failed(
                        "node %s has data of another guest %s. Choose another name".formatted(node.name(), name));
            }
            progress.accept("copying snapshot " + source.name() + " on " + node.name());
            long[] said = {0};
            node.staged(name).copyFrom(volume, source.snapshot().id(), bytes -> {
                if (bytes - said[0] >= SAY_EVERY) {
                    said[0] = bytes;
                    progress.accept(Size.of(bytes) + " copied");
                }
            });
            if (CloudInitOfCopy.isNeeded(copy)) {
                progress.accept(CloudInitOfCopy.renew(node.staged(name).open(), copy));
            }
            node.staged(name).complete();
        } catch (IOException failed) {
            throw Failure.failed("snapshot " + source.name() + " cannot be copied: " + Reason.of(failed), failed);
        }
    }

    private void discard(String name) {
        try {
            node.staged(name).discard();
        } catch (IOException left) {
            progress.accept("warning: the copy on " + node.name() + " was not deleted: " + Reason.of(left));
        }
    }
}
