package dev.holdfast.lab.demo;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.lab.load.Gap;
import dev.holdfast.lab.load.LoadListener;
import dev.holdfast.setup.local.Pulled;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.Occurrence.Decided;
import java.util.ArrayList;
import java.util.List;

/** The timeline as it happens: what was decided and what the client sees, by the time since the pull. */
final class Story implements LoadListener {

    private static final String CLIENT = "client";

    private final Narrator narrator;
    private final List<Decided> early = new ArrayList<>();
    private Moment pulledAt;

    Story(Narrator narrator) {
        this.narrator = narrator;
    }

    /** The plug was pulled; what happened since then but was heard before this is told now. */
    synchronized void pulled(Moment at, String victim, Pulled pulled) {
        pulledAt = at;
        narrator.at(0, victim, "power gone: %d processes killed in %s".formatted(
                pulled.killed().size(), Span.of(pulled.took())));
        early.forEach(this::tell);
        early.clear();
    }

    synchronized void decided(Decided decided) {
        if (pulledAt == null) {
            // The kill itself takes a moment; nothing before it belongs to the story.
            early.add(decided);
        } else {
            tell(decided);
        }
    }

    /** The log's own figures for outage and loss are left out: the result states what the client saw. */
    private void tell(Decided decided) {
        long millis = pulledAt.millisTo(decided.at());
        String text = switch (decided.decision().event()) {
            case ClusterEvent.CommandAnswered _, GuestEvent.GuestRecovered _ -> null;
            case GuestEvent.PromotionCompleted promoted -> promoted.guest() + " promoted on " + promoted.node();
            default -> decided.summary();
        };
        if (millis >= 0 && text != null) {
            narrator.at(millis, decided.entity(), text);
        }
    }

    @Override
    public synchronized void lost(long lastAnswerAt) {
        if (pulledAt != null) {
            narrator.at(pulledAt.millisTo(System.nanoTime()), CLIENT, "no answer");
        }
    }

    @Override
    public synchronized void answering(Gap gap) {
        if (pulledAt != null) {
            narrator.at(pulledAt.millisTo(gap.to()), CLIENT, "answered again");
        }
    }
}
