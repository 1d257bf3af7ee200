package dev.holdfast.audit.why;

import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import java.util.List;

/** Why a backup or a proof was made: the request, the order and what became of it. */
final class BackupChain {

    private BackupChain() {}

    /** The decisions about the same order or the same command. */
    static List<Decision> around(Decision decision, List<Decision> all) {
        Link link = linkOf(decision.event());
        return all.stream()
                .filter(each -> each.sequence() == decision.sequence() || link.joins(linkOf(each.event())))
                .toList();
    }

    /** Each is null if the event names none. */
    private record Link(Long order, String command) {

        boolean joins(Link other) {
            return order != null && order.equals(other.order) || command != null && command.equals(other.command);
        }
    }

    private static Link linkOf(Event event) {
        return switch (event) {
            case BackupEvent.BackupRequested e -> new Link(null, e.request().commandId());
            case BackupEvent.BackupRequestGivenUp e -> new Link(null, e.commandId());
            case BackupEvent.MakeBackup e ->
                new Link(e.order().number(), e.order().commandId());
            case BackupEvent.ProveBackup e ->
                new Link(e.order().number(), e.order().commandId());
            case BackupEvent.BackupOrderWithdrawn e -> new Link(e.order(), null);
            case BackupEvent.BackupFiled e -> new Link(e.order(), e.commandId());
            case BackupEvent.BackupFailureFiled e -> new Link(e.order(), e.commandId());
            case BackupEvent.ProofFiled e -> new Link(e.order(), e.commandId());
            default -> new Link(null, null);
        };
    }
}
