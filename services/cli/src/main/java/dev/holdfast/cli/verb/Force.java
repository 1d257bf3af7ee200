package dev.holdfast.cli.verb;

import dev.holdfast.view.cost.Plan;
import picocli.CommandLine.Option;

/** The option of a command that is refused if it would end guests. */
public final class Force {

    @Option(names = "--force", description = "Do it even if guests would end.")
    private boolean force;

    /** The plan as the person means it. */
    public Plan applyTo(Plan plan) {
        return force ? plan.forced() : plan;
    }
}
