package dev.holdfast.lab.bench;

import dev.holdfast.lab.demo.DemoCluster;
import dev.holdfast.lab.demo.DemoSettings;
import dev.holdfast.lab.demo.How;
import dev.holdfast.lab.demo.PowerCuts;
import dev.holdfast.lab.demo.Pull;
import dev.holdfast.lab.demo.Rehearsal;
import dev.holdfast.lab.demo.RunResult;
import dev.holdfast.lab.demo.Verdict;
import dev.holdfast.lab.roles.Role;
import dev.holdfast.view.output.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The runs of {@code bench failover} on one cluster. If any is fenced by power, all nodes have a BMC, and in the other runs the
 * victim's BMC loses its power with it.
 */
final class Failovers {

    private final DemoCluster cluster;
    private final DemoSettings settings;
    private final Consumer<Fields> measured;
    private final Rehearsal rehearsal;
    private Optional<PowerCuts> power = Optional.empty();

    Failovers(DemoCluster cluster, DemoSettings settings, Consumer<Fields> measured) {
        this.cluster = cluster;
        this.settings = settings;
        this.measured = measured;
        this.rehearsal = new Rehearsal(cluster);
    }

    List<Verdict> run(List<Plan.Step> steps, Duration bmcDelay) {
        if (steps.stream().anyMatch(step -> step.scenario().cutsPower())) {
            power = Optional.of(PowerCuts.setUp(cluster, bmcDelay));
        }
        rehearsal.beginAnew();
        try {
            List<Verdict> verdicts = new ArrayList<>();
            for (Plan.Step step : steps) {
                rehearsal.victim().ifPresent(off -> power.ifPresent(cuts -> cuts.givePower(off)));
                rehearsal.restore();
                cluster.tell("");
                cluster.tell("Run " + (verdicts.size() + 1) + " of " + steps.size() + ": " + step.scenario()
                        + ", number " + step.number());
                verdicts.add(run(step.scenario(), step.number()));
            }
            return verdicts;
        } finally {
            power.ifPresent(PowerCuts::close);
        }
    }

    private Verdict run(Scenario scenario, int number) {
        rehearsal.beforeKill(victim -> power.ifPresent(cuts -> cuts.beforeFailure(victim, !scenario.cutsPower())));
        if (scenario.cutsPower() && scenario.pull().equals("owner")) {
            cluster.moveGuestFromRoles();
        }
        try (AckGap acks = AckGap.start(cluster.access(), cluster.local().bootstrap())) {
            How how = How.valueOf(scenario.how().toUpperCase(Locale.ROOT));
            Duration lease = cluster.timing().lease();
            RunResult pulled = rehearsal.run(number, settings.with(Pull.parse(scenario.pull()), how));
            int needlessCuts = power.map(PowerCuts::newNeedlessCuts).orElse(0);
            RunResult result = needlessCuts == 0 ? pulled : pulled.failing("a running node lost its power");
            Optional<String> victim = rehearsal.victim();
            Fields fields = result.fields()
                    .and(Measured.PULL, scenario.pull())
                    .and(Measured.GUEST, scenario.guest())
                    .and(
                            Measured.KAFKA_GAP_MS,
                            victim.flatMap(_ -> acks.longestAfter(rehearsal.pulledAtNanos()))
                                    .orElse(null))
                    .and(Measured.FENCING, scenario.fencing())
                    .and(Measured.LEADING, result.roles().stream().anyMatch(role -> role != Role.GUEST))
                    .and("leaseMs", lease.toMillis())
                    .and(Measured.NEEDLESS_CUTS, needlessCuts);
            measured.accept(power.flatMap(cuts -> victim.map(node -> cuts.addTo(fields, node, rehearsal.pulledAt())))
                    .orElse(fields));
            return result.verdict();
        }
    }
}
