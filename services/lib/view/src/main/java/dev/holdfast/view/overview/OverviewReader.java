package dev.holdfast.view.overview;

import dev.holdfast.core.health.LastFailures;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.BeatTail;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.JournalEnd;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.LastOutages;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Puts together what status shows, from the published state, the end of the heartbeat log and the newest events. */
public final class OverviewReader {

    private static final long EVENTS = 500;

    private OverviewReader() {}

    /** Without what only status says: whether all is well, why guests failed, and their outages. */
    public static Overview readCopies(ClusterAccess access) {
        PresentState present = present(access);
        return new Overview(present.state(), LastBeats.read(access), Map.of());
    }

    private static PresentState present(ClusterAccess access) {
        return new StateReader(access)
                .read()
                .orElseThrow(() -> Failure.noAnswer("the cluster has made no decisions yet: its quorum service is still "
                        + "starting. Try again in a few seconds. The logs are in the node folders"));
    }

    /** @param withOutages whether to look up how long guests were away, which takes several reads of the log */
    public static Overview read(ClusterAccess access, boolean withOutages) {
        try (BeatTail beats = BeatTail.open(access)) {
            // Of the heartbeats that were read before the journal: a slow reader must not blame the decision maker.
            long journalled = JournalEnd.newestBeat(access);
            Duration undecided = journalled < 0 ? Duration.ZERO : beats.beats().since(journalled);
            LastOutages outages = new LastOutages();
            LastFailures failures = new LastFailures();
            try (Timeline timeline = Timeline.fromLast(access, EVENTS)) {
                for (Occurrence occurrence : timeline.readToEnd()) {
                    if (occurrence instanceof Occurrence.Decided decided) {
                        failures.see(decided.decision().event());
                        outages.see(decided.decision());
                    }
                }
            }
            Map<String, LastOutages.Outage> last = withOutages ? outages.read(access) : Map.of();
            // Just before the heartbeats: what lies between the two readings counts as age of every copy.
            PresentState present = present(access);
            // Last, so that the others' reading is time in which a heartbeat may come.
            Duration age = beats.age();
            return new Overview(present.state(), beats.beats(), age, undecided, last, failures.all(), List.of());
        }
    }
}
