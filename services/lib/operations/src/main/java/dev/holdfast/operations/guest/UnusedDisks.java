package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The disks that were taken out of a VM, and are still in its volume. */
@NullMarked
public record UnusedDisks(OperationContext context, String guest) {

    /** Puts one back into the VM, with its data. */
    public Operator.Answer attach(String file) {
        require(file);
        return new MachineDrives(context, guest).attachDisk(file);
    }

    /** @param confirm gets the consequence, and throws unless the person means it */
    public Operator.Answer delete(String file, Consumer<String> confirm) {
        confirm.accept("This deletes the disk %s of %s, which has %s. Named snapshots and backups keep it."
                .formatted(file, guest, ByteSizeText.of(require(file))));
        Operator.Answer answer = context.operator()
                .ask(UUID.randomUUID().toString(), OperatorCommand.RequestAction.toDelete(guest, file), null);
        if (answer.accepted()) {
            // Until the next snapshot, a failover brings the disk back.
            context.operator().ask(new OperatorCommand.RequestReplication(guest));
        }
        return answer;
    }

    /** Returns its size. */
    private long require(String file) {
        GuestState known = KnownGuest.named(context.access(), guest);
        Long bytes = known.unusedDisks().get(file);
        if (bytes == null) {
            throw Failure.badInput("%s has no unused disk '%s'. %s"
                    .formatted(
                            guest,
                            file,
                            known.unusedDisks().isEmpty()
                                    ? "It has none"
                                    : "It has "
                                            + String.join(
                                                    ", ", known.unusedDisks().keySet())));
        }
        return bytes;
    }
}
