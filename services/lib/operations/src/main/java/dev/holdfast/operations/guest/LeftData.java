package dev.holdfast.operations.guest;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.fold.Removal;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.Received;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.TopicTail;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Finds what a removed guest left on the nodes. The commands say when it was removed, the journal what was known of its data
 * then.
 */
public final class LeftData {

    /** When somebody asked for a removal. */
    record Asked(String command, Instant at, boolean deletes) {}

    /** The data of a removed guest, and the specification that it last had. */
    public record Left(EarlierData data, GuestSpec spec) {}

    private LeftData() {}

    /**
     * What the last guest of that name left.
     *
     * @param journal opened only if a guest of that name was ever removed
     * @return empty if there was none that ran, or its data was deleted or has gone on under another name
     * @throws Failure if the journal cannot be read, or does not reach back to the removal
     */
    public static Optional<Left> of(String guest, ClusterState state, ClusterAccess access, Supplier<JournalSource> journal) {
        Optional<String> storageName = StorageNames.of(state, guest);
        List<Asked> removals = storageName.isEmpty() ? List.of() : removals(guest, access);
        if (removals.isEmpty()) {
            return Optional.empty();
        }
        try (JournalSource source = journal.get()) {
            return of(guest, storageName.get(), removals, source::past);
        } catch (Past.BrokenJournal broken) {
            throw unknown(guest, broken.getMessage());
        }
    }

    /** @param journal from a time on, or from as early as it is kept */
    static Optional<Left> of(String guest, String storageName, List<Asked> removals, Function<Instant, Past> journal) {
        boolean allKnown = true;
        for (Asked asked : removals.reversed()) {
            Removal.Found found = Removal.find(journal.apply(asked.at()), asked.command(), guest);
            if (storageName.equals(found.storedAs()) && (asked.deletes() || found.left().isPresent())) {
                return found.left().map(data -> new Left(data, found.spec()));
            }
            allKnown &= found.isKnown();
        }
        if (!allKnown) {
            throw unknown(guest, "it does not reach back to the removal; look in volumes/" + guest + " of each node");
        }
        return Optional.empty();
    }

    private static Failure unknown(String guest, String why) {
        return Failure.failed("an earlier guest " + guest + " was removed, and the journal does not show where its data is (" + why
                + "). To start with an empty volume, add --fresh. To keep the old replicas, choose another name");
    }

    private static List<Asked> removals(String guest, ClusterAccess access) {
        List<Asked> removals = new ArrayList<>();
        try (TopicTail commands = access.tail(TopicCatalogue.OPERATOR_COMMANDS).fromBeginning()) {
            commands.readToEnd(received -> {
                if (received instanceof Received.Message message
                        && message.body() instanceof OperatorCommand command
                        && command.request().target().equals(guest)) {
                    boolean deletes = command.request() instanceof OperatorCommand.DeleteGuestData;
                    if (deletes || command.request() instanceof OperatorCommand.RemoveGuest) {
                        removals.add(new Asked(command.id(), message.origin().recordedAt(), deletes));
                    }
                }
            });
        }
        return removals;
    }
}
