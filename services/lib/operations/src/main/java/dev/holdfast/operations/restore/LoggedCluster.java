package dev.holdfast.operations.restore;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.guest.FirstStart;
import dev.holdfast.operations.guest.RemovedGuest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.read.StateReader;
import java.util.Optional;

/** A cluster that is reached through its log. */
record LoggedCluster(OperationContext context, StateReader reader, Operator operator, FirstStart firstStart)
        implements RestoreCluster {

    @Override
    public ClusterState state() {
        return reader.stateWithSettings();
    }

    @Override
    public void add(GuestSpec spec) {
        operator.add(spec, null, false).orFailed();
    }

    @Override
    public void change(GuestSpec seen, GuestSpec spec) {
        operator.change(seen, spec).orFailed();
    }

    @Override
    public boolean ask(OperatorCommand.Request request) {
        return operator.ask(request).accepted();
    }

    @Override
    public boolean order(OperatorCommand.ReplaceVolume order) {
        if (!operator.canAsk(order)) {
            return false;
        }
        operator.ask(order).orFailed();
        return true;
    }

    @Override
    public void startFirst(GuestSpec spec) {
        firstStart.runCopy(spec);
    }

    @Override
    public Optional<RemovedGuest> removed(String name) {
        return RemovedGuest.find(context, name, state());
    }
}
