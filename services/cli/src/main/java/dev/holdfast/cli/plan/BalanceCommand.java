package dev.holdfast.cli.plan;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.plan.BalancePreview;
import dev.holdfast.operations.plan.PlannedWork;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command balance. */
@Command(
        name = "balance",
        description = {
            "Even out the load of the nodes by moving guests.",
            "It is off by default. An option that is left out keeps its value while balancing is on."
        },
        footer = {"  ./holdfast balance --dry-run", "  ./holdfast balance on --threshold 40", "  ./holdfast balance off"
        })
public final class BalanceCommand extends ChangingVerb implements TopCommand {

    private enum Switch {
        ON,
        OFF
    }

    @Parameters(arity = "0..1", paramLabel = "on|off", description = "Switch it on or off. Default: as --dry-run")
    private Switch wanted;

    @Option(names = "--dry-run", description = "Show the loads, and what would move and why. Change nothing.")
    private boolean dryRun;

    @Option(
            names = "--threshold",
            paramLabel = "PERCENT",
            description = "Least imbalance: the standard deviation of the loads over their mean. Default: 30")
    private Integer threshold;

    @Option(names = "--above", paramLabel = "PERCENT", description = "Least load of the busiest node. Default: 50")
    private Integer above;

    @Option(names = "--after", paramLabel = "DURATION", description = "How long the imbalance must last. Default: 10m")
    private Duration after;

    @Option(names = "--rest", paramLabel = "DURATION", description = "Least time between two moves. Default: 10m")
    private Duration rest;

    @Option(names = "--limit", paramLabel = "N", description = "Most moves in 24 hours. Default: 12")
    private Integer limit;

    @Option(
            names = "--cold",
            arity = "0..1",
            paramLabel = "true|false",
            description = "Also move guests that are restarted for it. Default: false")
    private Boolean cold;

    @Override
    public Integer call() {
        return operate(change, context -> {
            ClusterState state = new StateReader(context.access()).state();
            BalancePolicy policy = policy(BalancePreview.policyOf(state));
            return wanted == null || dryRun
                    ? show(state, policy)
                    : Change.show(
                            screen(),
                            new PlannedWork(context)
                                    .ask(new OperatorCommand.SetBalancing(wanted == Switch.ON ? policy : null)));
        });
    }

    private BalancePolicy policy(BalancePolicy old) {
        BalancePolicy policy = new BalancePolicy(
                Objects.requireNonNullElse(threshold, old.threshold()),
                Objects.requireNonNullElse(above, old.above()),
                Objects.requireNonNullElse(after, old.after()),
                Objects.requireNonNullElse(rest, old.rest()),
                Objects.requireNonNullElse(limit, old.limit()),
                Objects.requireNonNullElse(cold, old.cold()));
        if (policy.mistake().isPresent()) {
            throw Failure.badInput("--" + policy.mistake().get().text());
        }
        return policy;
    }

    private int show(ClusterState state, BalancePolicy policy) {
        BalancePreview preview = BalancePreview.of(state, policy);
        Fields fields = Fields.of("on", preview.isOn())
                .and("loadPercent", preview.loads())
                .and("imbalancePercent", preview.imbalance());
        return done(
                String.join("\n", preview.lines()),
                fields.and(
                        "moves",
                        preview.steps().stream()
                                .map(step -> Fields.of("guest", step.guest())
                                        .and("from", step.from())
                                        .and("to", step.to())
                                        .and("why", step.cause().text()))
                                .toList()));
    }
}
