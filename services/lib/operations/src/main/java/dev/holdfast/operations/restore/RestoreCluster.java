package dev.holdfast.operations.restore;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.guest.RemovedGuest;
import dev.holdfast.view.Failure;
import java.util.Optional;

/** What a restore needs of a cluster. */
public interface RestoreCluster {

    ClusterState state();

    /** Throws a {@link Failure} if it is refused. */
    void add(GuestSpec spec);

    /** Changes the keys in which the two differ, and throws a {@link Failure} if that is refused. */
    void change(GuestSpec seen, GuestSpec spec);

    /** Whether it was accepted. */
    boolean ask(OperatorCommand.Request request);

    /**
     * Puts the order on the log, and throws a {@link Failure} if it is refused.
     *
     * @return false if the schemas in force cannot carry it
     */
    boolean order(OperatorCommand.ReplaceVolume order);

    /** Adds a guest, waits until it has started on the node that has its data, and then allows its other nodes. */
    void startFirst(GuestSpec spec);

    /** The last guest of that name, if it was removed and has left data. */
    Optional<RemovedGuest> removed(String name);

    default Optional<GuestState> guest(String name) {
        return Optional.ofNullable(state().guests().get(name));
    }
}
