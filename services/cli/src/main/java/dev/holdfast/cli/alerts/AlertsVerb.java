package dev.holdfast.cli.alerts;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import java.time.Instant;
import picocli.CommandLine.Mixin;

/** A command that asks the cluster something about alerts. */
abstract class AlertsVerb extends Verb {

    @Mixin
    private Change change;

    /** @throws Failure if the schemas in force know no alerts, or there is no answer */
    final Operator.Answer ask(ClusterAccess access, OperatorCommand.AttentionRequest request) {
        OperatorCommand sample = new OperatorCommand("id", "who", "why", Instant.EPOCH, request);
        if (!access.codecs().of(TopicCatalogue.OPERATOR_COMMANDS).carriesAllOf(sample)) {
            throw Failure.failed("the cluster still uses the previous release's schemas, which have no alerts. When all"
                    + " nodes run this release, run './holdfast schemas register' and repeat this command");
        }
        return change.operator(access).ask(request);
    }

    /** Asks, shows the answer and returns the exit code. */
    final int askAndShow(OperatorCommand.AttentionRequest request) {
        try (ClusterAccess access = access()) {
            return Change.show(screen(), ask(access, request));
        }
    }

    static ClusterState state(ClusterAccess access) {
        return present(access).state();
    }

    static PresentState present(ClusterAccess access) {
        return new StateReader(access)
                .read()
                .orElseThrow(() -> Failure.noAnswer("the cluster has made no decisions yet. Try again in a moment"));
    }
}
