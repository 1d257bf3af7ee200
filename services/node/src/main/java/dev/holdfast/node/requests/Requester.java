package dev.holdfast.node.requests;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.messaging.security.Role;
import java.util.Optional;

/** Who asks, as was proven, and what they may ask for. */
sealed interface Requester {

    String name();

    /**
     * Why not; empty if they may.
     *
     * @param body empty for the removal of a specification
     */
    Optional<String> refusal(Optional<Record> body);

    /** The record with the proven name before what it says of its author; empty if it is nothing that is asked here. */
    default Optional<Record> named(Record body) {
        return Optional.ofNullable(switch (body) {
            case OperatorCommand it ->
                new OperatorCommand(it.id(), beside(it.who()), it.why(), it.at(), it.request(), it.seen());
            case GuestSpecChange it ->
                new GuestSpecChange(
                        it.commandId(),
                        beside(it.who()),
                        it.why(),
                        it.at(),
                        it.spec(),
                        it.earlier(),
                        it.fresh(),
                        it.changes(),
                                it.seen(),
                                it.onlyNew());
            case ClusterSettings it -> it.next(it.version() - 1, it.timing(), beside(it.who()), it.why());
            default -> null;
        });
    }

    private String beside(String who) {
        return name() + " (proven; says " + who + ")";
    }

    private static Optional<OperatorCommand.Request> requestOf(Optional<Record> body) {
        return body.filter(OperatorCommand.class::isInstance).map(command -> ((OperatorCommand) command).request());
    }

    /** Known by a password, and by a ticket if they need a second factor. */
    record User(String name, Role role) implements Requester {

        @Override
        public Optional<String> refusal(Optional<Record> body) {
            Role needed = requestOf(body).map(Role::neededFor).orElse(Role.ADMINISTRATE);
            return role.compareTo(needed) >= 0
                    ? Optional.empty()
                    : Optional.of(name + " has the role " + role + ", but this needs the role " + needed);
        }
    }

    /** Known by the certificate of its recovery. */
    record Machine(String node) implements Requester {

        @Override
        public String name() {
            return "node " + node;
        }

        @Override
        public Optional<String> refusal(Optional<Record> body) {
            boolean isOwnDrain = requestOf(body)
                    .filter(request -> request instanceof OperatorCommand.ShutdownNode && request.target().equals(node))
                    .isPresent();
            boolean isOwnRetest = requestOf(body)
                    .filter(request -> request instanceof OperatorCommand.TestFencing && request.target().equals(node))
                    .isPresent();
            return isOwnDrain || isOwnRetest
                    ? Optional.empty()
                    : Optional.of(name() + " may test its own fencing; otherwise it may only ask for its own drain");
        }
    }
}
