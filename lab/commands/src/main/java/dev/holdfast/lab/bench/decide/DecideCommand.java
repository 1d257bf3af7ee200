package dev.holdfast.lab.bench.decide;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What it costs the {@link DecisionMaker} to lose several nodes of a large cluster at once. */
@Command(
        name = "decide",
        description = {
            "Measure the CPU time to fence lost nodes and place their guests.",
            "It needs no cluster: the real decision maker reads generated records in this process. A pass is all turns that "
                    + "suspect and fence the lost nodes and order the promotion of their guests. The result of each pass is checked.",
            "Times are CPU time of the deciding thread, without Kafka, encoding and garbage collection.",
        },
        footer = {
            "  ./holdfast bench decide --nodes 64 --guests 5000 --lost 6",
            "  ./holdfast bench decide --nodes 3 --guests 200 --lost 1 -o json",
        })
public final class DecideCommand extends Verb {

    private static final int MOST_RUNS = 1_000;
    private static final int TOLD_EVERY = 10_000;
    private static final int QUIET_ROUNDS = 20;

    /** Heap for a guest and for each of its copies, with room for the garbage collector. */
    private static final long GUEST_BYTES = 3_000;

    private static final long COPY_BYTES = 200;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "64",
            description = "Number of nodes. Default: ${DEFAULT-VALUE}")
    private int nodes;

    @Option(
            names = "--guests",
            paramLabel = "N",
            defaultValue = "5000",
            description = "Number of guests. Default: ${DEFAULT-VALUE}")
    private int guests;

    @Option(
            names = "--lost",
            paramLabel = "N",
            description = "Nodes that are lost at once. Default: a tenth of them, at least 1")
    private Integer lost;

    @Option(
            names = "--copies",
            paramLabel = "N",
            defaultValue = "3",
            description = "Nodes that hold the volume of a guest. Default: ${DEFAULT-VALUE}")
    private int copies;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "9",
            description = "Warm passes after the first. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(
            names = "--rules",
            description = "Give all guests a load, and every third an order, a priority and a strict rule.")
    private boolean rules;

    /** One checked failover. */
    private record Pass(int placed, int decisions, Turns.Cost deciding, Turns.Cost all) {}

    @Override
    public Integer call() {
        Layout layout = new Layout(nodes, guests, lost == null ? Math.max(1, nodes / 10) : lost, copies, rules);
        if (runs < 1 || runs > MOST_RUNS) {
            throw Failure.badInput("--runs " + runs + ": must be 1 to " + MOST_RUNS);
        }
        requireHeap();
        screen().progress("Starting " + guests + " guests on " + nodes + " nodes");
        ScriptedCluster cluster = ScriptedCluster.atWork(layout, this::tell);
        Turns quiet = Turns.take(cluster.state(), cluster.rounds(QUIET_ROUNDS, node -> true));
        List<Input> outage = cluster.rounds(roundsUntilFenced(), node -> !layout.isLost(node));
        Pass first = pass(layout, quiet.state(), outage);
        List<Pass> warm = new ArrayList<>();
        for (int run = 1; run <= runs; run++) {
            screen().progress("Warm pass " + run + " of " + runs);
            warm.add(pass(layout, quiet.state(), outage));
        }
        print(layout, first, warm, quiet.all().millis() / quiet.all().turns());
        return ExitCode.OK;
    }

    private void requireHeap() {
        long neededMb = 32 + guests * (GUEST_BYTES + copies * COPY_BYTES) / (1 << 20);
        if (neededMb > Runtime.getRuntime().maxMemory() >> 20) {
            throw Failure.badInput("--guests " + guests + " with --copies " + copies + " needs about " + neededMb
                    + " MB of heap; run it with HOLDFAST_JAVA_OPTS=-Xmx" + 2 * neededMb + "m");
        }
    }

    private void tell(int started) {
        if (started % TOLD_EVERY == 0) {
            screen().progress(started + " guests ...");
        }
    }

    /** The silence that must be proven, and a few rounds for the clocks' error and for the last heartbeat to be read. */
    private static int roundsUntilFenced() {
        return (int) ScriptedCluster.TIMING.silenceUntilFenced().dividedBy(ScriptedCluster.TIMING.beat())
                + ClusterSettings.SUSPECT_ROUNDS;
    }

    private static Pass pass(Layout layout, ClusterState before, List<Input> outage) {
        Turns turns = Turns.take(before, outage);
        int placed = FailoverCheck.placed(layout, turns.state(), turns.decisions());
        return new Pass(placed, turns.decisions().size(), turns.deciding(), turns.all());
    }

    private void print(Layout layout, Pass first, List<Pass> warm, double heartbeatMillis) {
        double[] deciding = sorted(warm, pass -> pass.deciding().millis());
        double[] all = sorted(warm, pass -> pass.all().millis());
        String text = String.format(
                Locale.ROOT,
                """
                Lost %d of %d nodes. Placed %d of %d guests anew, each on a live node with a replica (%d decisions).
                CPU time in ms                         turns      first   warm median   warm max
                the pass: suspect, fence, place     %8d %10.1f %13.1f %10.1f
                with all heartbeats of the outage   %8d %10.1f %13.1f %10.1f
                An ordinary heartbeat takes %.3f ms on average.""",
                layout.lost(),
                nodes,
                first.placed(),
                guests,
                first.decisions(),
                first.deciding().turns(),
                first.deciding().millis(),
                median(deciding),
                deciding[runs - 1],
                first.all().turns(),
                first.all().millis(),
                median(all),
                all[runs - 1],
                heartbeatMillis);
        screen().result(
                        text,
                        Fields.of("nodes", nodes)
                                .and("guests", guests)
                                .and("lost", layout.lost())
                                .and("copies", copies)
                                .and("runs", runs)
                                .and("placed", first.placed())
                                .and("decisions", first.decisions())
                                .and("passTurns", first.deciding().turns())
                                .and("passFirstCpuMs", rounded(first.deciding().millis()))
                                .and("passWarmCpuMsMedian", rounded(median(deciding)))
                                .and("passWarmCpuMsMax", rounded(deciding[runs - 1]))
                                .and("outageTurns", first.all().turns())
                                .and("outageFirstCpuMs", rounded(first.all().millis()))
                                .and("outageWarmCpuMsMedian", rounded(median(all)))
                                .and("outageWarmCpuMsMax", rounded(all[runs - 1]))
                                .and("heartbeatCpuMsMean", rounded(heartbeatMillis)));
    }

    private static double[] sorted(List<Pass> passes, ToDoubleFunction<Pass> value) {
        return passes.stream().mapToDouble(value).sorted().toArray();
    }

    private static double median(double[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static double rounded(double millis) {
        return Math.round(millis * 1_000) / 1_000.0;
    }
}
