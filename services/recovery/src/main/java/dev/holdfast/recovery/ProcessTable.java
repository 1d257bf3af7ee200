package dev.holdfast.recovery;

import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.process.ProcessIdentity;
import java.time.Duration;
import java.util.List;

/** The processes of guests on this node. {@link GuardClient} documents each call. */
interface ProcessTable {

    Answer<ProcessIdentity> start(StartOrder order);

    Answer<Exit> stop(String guest, long epoch, Duration grace);

    Answer<List<GuestView>> list();

    Answer<Long> keepFloor(String guest, long epoch);

    /** Whether the log is away, so that only promises keep these processes alive. */
    boolean isOnPromises();

    /** The table that the guard process keeps. */
    record OfGuard(GuardClient guard) implements ProcessTable {

        @Override
        public Answer<ProcessIdentity> start(StartOrder order) {
            return guard.start(order);
        }

        @Override
        public Answer<Exit> stop(String guest, long epoch, Duration grace) {
            return guard.stop(guest, epoch, grace);
        }

        @Override
        public Answer<List<GuestView>> list() {
            return guard.list();
        }

        @Override
        public Answer<Long> keepFloor(String guest, long epoch) {
            return guard.keepFloor(guest, epoch);
        }

        @Override
        public boolean isOnPromises() {
            return guard.promises() instanceof Answer.Given<PromiseStatus> given
                    && given.value().onPromises();
        }
    }
}
