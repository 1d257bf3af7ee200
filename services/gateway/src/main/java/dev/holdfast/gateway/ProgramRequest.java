package dev.holdfast.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.messaging.security.Sha256;
import dev.holdfast.operations.guest.WantedGuest;
import org.jspecify.annotations.Nullable;

/**
 * A program's request, as far as its JSON says it.
 *
 * @param id chosen by the program, so that it may send the request again
 * @param force do it even if guests would end
 * @param guest the specification of a {@code DeclareGuest}; null for any other request
 */
record ProgramRequest(
        @Nullable String id,
        String why,
        OperatorCommand.Request request,
        boolean force,
        @Nullable WantedGuest guest) {
    /** The same for two requests that ask for the same, however their JSON was written. */
    String fingerprint() {
        return Sha256.hex((request + " " + force + " " + guest).getBytes(UTF_8));
    }
}
