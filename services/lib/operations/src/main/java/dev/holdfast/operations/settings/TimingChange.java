package dev.holdfast.operations.settings;

import dev.holdfast.core.decide.membership.GapRules;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.MeasuredGap;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.TimingEdit;
import dev.holdfast.view.read.SettingsReader;
import java.util.List;

/** Changes the timing of a running cluster. */
public record TimingChange(OperationContext context) {

    /**
     * The settings that would follow from a wish.
     *
     * @param next null if its values cannot be read as a timing
     * @param refusal null unless it is refused
     */
    public record Proposal(ClusterSettings present, ClusterSettings next, String refusal) {}

    /**
     * Writes nothing.
     *
     * @param profile null to start from the timing in force
     * @param assignments each as {@code lease=12s}
     * @param base the version that must be in force; null for any
     */
    public Proposal propose(String profile, List<String> assignments, Long base) {
        ClusterState state = new SettingsReader(context.access()).state();
        ClusterSettings present = state.settings();
        MeasuredGap measured = GapRules.measured(state);
        Timing asked;
        try {
            TimingEdit edit = new TimingEdit(present.timing());
            if (profile != null) {
                edit.profile(profile);
            }
            if (Timing.QUICK.profile().equals(profile)) {
                edit.set("lease=" + TimingRule.leaseFor(Timing.QUICK, measured).toMillis() + "ms");
            }
            assignments.forEach(edit::set);
            asked = edit.done();
        } catch (IllegalArgumentException impossible) {
            return new Proposal(present, null, impossible.getMessage());
        }
        ClusterSettings next = present.next(
                        base == null ? present.version() : base, asked, context.who(), context.why())
                .withGap(asked.isQuick() ? measured : null);
        String refusal = refusalOf(next);
        if (refusal == null && asked.isQuick()) {
            context.say("profile quick: " + measured.words()
                    + (measured.losses() < MeasuredGap.ENOUGH
                            ? ". Measure it with './holdfast settings rehearse'"
                            : ""));
        }
        return new Proposal(present, next, refusal);
    }

    private String refusalOf(ClusterSettings next) {
        if (next.gap() != null && !context.operator().canSet(next)) {
            return "profile quick needs this release's schemas. "
                    + "When all nodes run this release, run './holdfast schemas register'";
        }
        return TimingRule.refusalOf(next.timing(), next.gap());
    }

    /** The proposal with the refusal that the cluster would answer now, if any. */
    public Proposal check(Proposal proposal) {
        long version = proposal.present().version();
        List<String> notYet = new SettingsReader(context.access()).notYet(version);
        String refusal = null;
        if (proposal.next().version() != version + 1) {
            refusal = "version " + version + " is in force, not "
                    + (proposal.next().version() - 1);
        } else if (!notYet.isEmpty()) {
            refusal = String.join(", ", notYet) + " do not run version " + version + " yet. Try again later";
        }
        return new Proposal(proposal.present(), proposal.next(), refusal);
    }

    public Operator.Answer submit(Proposal proposal) {
        return context.operator().change(proposal.next());
    }

    /** It is in force either way; whoever waits is told when every live node runs it. */
    public void awaitNodes(Proposal proposal) {
        long version = proposal.next().version();
        List<String> behind = SettingsRollout.await(context, version);
        context.say(
                behind.isEmpty()
                        ? "every live node runs version " + version
                        : String.join(", ", behind) + " do not run version " + version
                                + " yet. Until they do, fencing uses the timing in their own heartbeats");
    }
}
