package dev.holdfast.lab.simulate;

import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.mutation.Mutation;
import dev.holdfast.simulator.run.Campaign;
import dev.holdfast.simulator.run.MutationSearch;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulated clusters. Needs no cluster and starts none. */
@Command(
        name = "simulate",
        description = {
            "Run simulated clusters with random faults and check the invariants.",
            "The simulator runs Holdfast's decisions, leases and agents. The same seed always gives the same run. "
                    + "Tolerated faults must never cause a violation. With other faults, the simulator must find a violation in "
                    + "some run.",
        },
        footer = {
            "  ./holdfast simulate --seeds 20000                 inject all tolerated faults",
            "  ./holdfast simulate --seeds 1 --from 81           repeat one run",
            "  ./holdfast simulate --seeds 200 --faults beyond   add faults that must cause a violation",
            "  ./holdfast simulate --faults help                 list the faults",
            "  ./holdfast simulate --mutate all                  check that the simulator finds known bugs",
        })
public final class SimulateCommand extends Verb implements TopCommand {

    private static final String HELP = "help";
    private static final long SEEDS = 1_000;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "How many runs. Default: " + SEEDS + "; with --mutate at most " + MutationSearch.MOST_SEEDS
                    + " for each")
    private Long seeds;

    @Option(names = "--from", paramLabel = "S", defaultValue = "1", description = "First seed. Default: ${DEFAULT-VALUE}")
    private long from;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of nodes: 3, 4 or 5. With 4 nodes, three are voters. Default: ${DEFAULT-VALUE}")
    private int nodes;

    @Option(
            names = "--faults",
            paramLabel = "SET",
            defaultValue = "assumed",
            description = "Faults to inject: assumed (the tolerated ones), beyond (all), or names separated by "
                    + "commas. help lists them. Default: ${DEFAULT-VALUE}")
    private String faults;

    @Option(names = "--mutate", paramLabel = "ID",
            description = "Add a known bug and check that it is found: its id, or all. help lists them.")
    private String mutate;

    @Override
    public Integer call() {
        if (faults.equals(HELP)) {
            screen().list(faultList(), List.of(Fault.values()));
            return ExitCode.OK;
        }
        if (HELP.equals(mutate)) {
            screen().list(mutationList(), List.of(Mutation.values()));
            return ExitCode.OK;
        }
        long most = seeds != null ? seeds : mutate == null ? SEEDS : MutationSearch.MOST_SEEDS;
        Campaign.Plan plan = given(chosen -> new Campaign.Plan(from, most, nodes, Fault.named(chosen)), faults);
        return mutate == null
                ? new CampaignReport(screen(), faults, plan).run()
                : new MutationReport(screen(), plan).run(given(Mutation::named, mutate));
    }

    private static <T> T given(Function<String, T> reader, String text) {
        try {
            return reader.apply(text);
        } catch (IllegalArgumentException wrong) {
            throw Failure.badInput(wrong.getMessage());
        }
    }

    private static Listing<Fault> faultList() {
        return new Listing<Fault>(fault -> Fields.of("fault", fault.id())
                        .and("tolerated", fault.isAssumed())
                        .and("sentence", fault.sentence()))
                .column("FAULT", Fault::id)
                .column("SET", fault -> fault.isAssumed() ? "assumed" : "beyond")
                .column("WHAT HAPPENS", Fault::sentence);
    }

    private static Listing<Mutation> mutationList() {
        return new Listing<Mutation>(mutation -> Fields.of("mutation", mutation.id())
                        .and("sentence", mutation.sentence())
                        .and("faults", mutation.faults().stream().map(Fault::id).toList()))
                .column("MUTATION", Mutation::id)
                .column("THE MISTAKE", Mutation::sentence);
    }
}
