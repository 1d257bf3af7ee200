package dev.holdfast.core.guard;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Where a guard stands. {@link GuardLifecycle} has the transitions. Times are on the guard's lease clock. */
@NullMarked
public sealed interface GuardPhase {

    /** Why an incarnation has lost its guests. */
    record Expiry(Incarnation incarnation, Lapse cause, String detail) {}

    /** A phase in which the guard holds a lease, and guests may run. */
    sealed interface Guarding extends GuardPhase {

        /** When the guard kills the guests, unless the lease is renewed. */
        Duration deadline();
    }

    /** No guest is alive, and the last incarnation ended in order, if there was one. */
    record Unarmed() implements GuardPhase {}

    /** The services of the incarnation are connected. */
    record Armed(Duration deadline) implements Guarding {}

    /** The process of the services has ended. The guests run on until another process resumes the incarnation. */
    record AwaitingServices(Duration deadline) implements Guarding {}

    /**
     * The guard kills all guests, and has not yet proven them dead.
     *
     * @param expiry null if no lease has ended, as when a new guard looks for what its predecessor left
     * @param exits whether the guard's process ends afterwards
     */
    record Killing(@Nullable Expiry expiry, boolean exits) implements GuardPhase {}

    /** The guests of that incarnation are proven dead. Only a newer incarnation can arm the guard. */
    record Expired(Expiry expiry) implements GuardPhase {}

    /** No guest is alive, and the guard's process ends. */
    record Exited() implements GuardPhase {}
}
