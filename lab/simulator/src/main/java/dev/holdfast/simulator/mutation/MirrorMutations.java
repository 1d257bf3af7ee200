package dev.holdfast.simulator.mutation;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.Optional;
import java.util.function.Supplier;

/** Mirrors and live migration, each broken in one way (rules M1 to M9 and L2 to L4). */
final class MirrorMutations {
    private MirrorMutations() {}

    static Supplier<Parts> with(Parts.Slip mistake) {
        return () -> new Parts() {
            @Override
            public boolean slips(Slip slip) {
                return slip == mistake;
            }

            /** The wrong log can be replayed only by a node that is slow to delete it. */
            @Override
            public boolean mayDelete(CopyRule.WriteLog log, String node, GuestState guest) {
                return mistake != Slip.GENERATION_NOT_COMPARED && super.mayDelete(log, node, guest);
            }
        };
    }

    static Parts proofOutlivesRun() {
        return new Parts() {
            @Override
            public DecisionMaker.Outcome decide(ClusterState state, Input input) {
                DecisionMaker.Outcome outcome = super.decide(state, input);
                ClusterState after = outcome.state();
                for (GuestState guest : outcome.state().guests().values()) {
                    Mirror old = guest.mirror();
                    if (old != null
                            && old.stage() == Mirror.Stage.IN_SYNC
                            && old.epoch() < guest.lastWriter().epoch()
                            && old.base().owner().equals(guest.lastWriter().node())) {
                        after = Fold.apply(
                                after,
                                new MirrorEvent.MirrorChanged(
                                        guest.name(),
                                        new Mirror(
                                                guest.lastWriter().epoch(),
                                                old.generation(),
                                                old.stage(),
                                                old.node(),
                                                old.base(),
                                                null,
                                                old.decision())));
                    }
                }
                return new DecisionMaker.Outcome(after, outcome.decisions());
            }
        };
    }

    /** A person's wish is taken for the source's promise. */
    static Parts cancelledUnasked() {
        return new Parts() {
            @Override
            public DecisionMaker.Outcome decide(ClusterState state, Input input) {
                GuestState guest = input.body() instanceof OperatorCommand command
                                && command.request() instanceof OperatorCommand.CancelMove cancel
                        ? state.guests().get(cancel.guest())
                        : null;
                return super.decide(
                        state,
                        Optional.ofNullable(guest)
                                .flatMap(GuestState::openMigration)
                                .map(open -> DecisionMutations.with(
                                        input,
                                        new ReplicaReport.MigrationReport(
                                                guest.name(),
                                                open.source().node(),
                                                open.source().incarnation(),
                                                open.target().epoch(),
                                                ReplicaReport.MigrationReport.Outcome.FAILED,
                                                "cancelled")))
                                .orElse(input));
            }
        };
    }
}
