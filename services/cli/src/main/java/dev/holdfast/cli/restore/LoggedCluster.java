package dev.holdfast.cli.restore;

import dev.holdfast.cli.guest.FirstStart;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.restore.RestoreCluster;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;

/** A cluster that is reached through its log. */
public record LoggedCluster(StateReader reader, Operator operator, FirstStart firstStart) implements RestoreCluster {

    @Override
    public ClusterState state() {
        return reader.read()
                .map(PresentState::state)
                .filter(state -> state.settings() != null)
                .orElseThrow(() -> Failure.noAnswer("the cluster has made no decision yet. Try again in a moment"));
    }

    @Override
    public void declare(GuestSpec spec) {
        Operator.Answer answer = operator.declare(spec);
        if (!answer.accepted()) {
            throw Failure.failed("refused: " + answer.text());
        }
    }

    @Override
    public boolean ask(OperatorCommand.Request request) {
        return operator.ask(request).accepted();
    }

    @Override
    public void startFirst(GuestSpec spec) {
        firstStart.run(spec);
    }
}
