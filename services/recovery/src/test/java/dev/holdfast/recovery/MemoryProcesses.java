package dev.holdfast.recovery;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.process.ProcessIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A process table in memory. It starts no real process. */
final class MemoryProcesses implements ProcessTable {

    static final ProcessIdentity PROCESS = new ProcessIdentity(4711, 1);

    final List<GuestView> alive = new ArrayList<>();
    final List<Long> startedEpochs = new ArrayList<>();
    private final Map<String, Long> floors = new HashMap<>();

    /** The answer to every call about processes while it is set. */
    Refusal refusal;

    /** The same for floors. */
    Refusal floorRefusal;
    /** Runs when a start or a stop arrives, before it takes effect. */
    Runnable onCall = () -> {};

    @Override
    public Answer<ProcessIdentity> start(StartOrder order) {
        onCall.run();
        if (refusal != null) {
            return new Answer.Refused<>(refusal, "refused");
        }
        startedEpochs.add(order.epoch());
        alive.add(new GuestView(
                order.guest(),
                order.epoch(),
                order.incarnation(),
                GuestView.Phase.RUNNING,
                PROCESS,
                List.of(PROCESS),
                Duration.ZERO));
        return new Answer.Given<>(PROCESS);
    }

    @Override
    public Answer<Exit> stop(String guest, long epoch, Duration grace) {
        onCall.run();
        if (refusal != null) {
            return new Answer.Refused<>(refusal, "refused");
        }
        return alive.removeIf(view -> view.guest().equals(guest) && view.epoch() == epoch)
                ? new Answer.Given<>(new Exit(0, 15))
                : new Answer.Refused<>(Refusal.NO_SUCH_GUEST, "no such guest");
    }

    @Override
    public Answer<Long> keepFloor(String guest, long epoch) {
        return floorRefusal == null
                ? new Answer.Given<>(floors.merge(guest, epoch, Math::max))
                : new Answer.Refused<>(floorRefusal, "refused");
    }

    @Override
    public boolean isOnPromises() {
        return false;
    }

    @Override
    public Answer<List<GuestView>> list() {
        return refusal == null ? new Answer.Given<>(List.copyOf(alive)) : new Answer.Refused<>(refusal, "refused");
    }
}
