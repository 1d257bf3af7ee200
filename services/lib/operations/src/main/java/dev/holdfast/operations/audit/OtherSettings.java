package dev.holdfast.operations.audit;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.whatif.Difference;
import dev.holdfast.audit.whatif.Supposition;
import dev.holdfast.audit.whatif.WhatIf;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.request.TimingEdit;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Settings under which the past is looked at again.
 *
 * @param profile null for the recorded timing
 * @param values of the timing, by name
 * @param without the nodes whose records are ignored
 */
public record OtherSettings(String profile, Map<String, String> values, Set<String> without) {

    /** The fencings and leases that would have gone differently in that time. */
    public List<Difference> differences(JournalSource source, Instant begin, Instant end, ProgressListener progress) {
        ProgressListener.Pass pass = progress.pass("looked at", source.bounds());
        Past past = source.past(begin);
        if (!past.hasNext()) {
            throw Failure.failed("the journal has no entries for that time");
        }
        try {
            List<Difference> differences =
                    new WhatIf(new Supposition(this::supposed, without), begin, end).run(past, pass::at);
            past.state().map(ClusterState::settings).ifPresent(this::requireVoters);
            return differences;
        } catch (IllegalArgumentException impossible) {
            throw Failure.badInput("these settings are not valid: " + impossible.getMessage());
        }
    }

    private void requireVoters(ClusterSettings settings) {
        for (String node : without) {
            if (!settings.voters().contains(node)) {
                throw Failure.badInput(
                        "--without-node '" + node + "': the voters are " + String.join(", ", settings.voters()));
            }
        }
    }

    private Timing supposed(Timing recorded) {
        TimingEdit edit = new TimingEdit(recorded);
        if (profile != null) {
            edit.profile(profile);
        }
        values.forEach((name, value) -> edit.set(name + "=" + value));
        return edit.done();
    }
}
