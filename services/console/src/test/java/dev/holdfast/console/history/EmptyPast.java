package dev.holdfast.console.history;

import dev.holdfast.view.Failure;
import java.time.Instant;
import java.util.List;

/** The past of a cluster whose journal is empty. */
public class EmptyPast implements Past {

    @Override
    public Moment at(Instant moment) {
        throw Failure.badInput("The journal is empty.");
    }

    @Override
    public Timeline timeline(Scope scope) {
        return Timeline.none(scope, "The journal is empty.");
    }

    @Override
    public OutageList outages(Scope scope) {
        return new OutageList(scope.guest(), List.of(), "");
    }
}
