package dev.holdfast.view.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.Ending;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.view.read.Occurrence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a person reads of a decision. */
@NullMarked
class PlainEventsTest {

    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final Runner ON_A = new Runner("a", FIRST, 1);
    private static final Runner ON_B = new Runner("b", FIRST, 2);

    private final PlainEvents events = new PlainEvents();

    @Test
    void aSuspicionNamesTheTimeThatEveryWitnessHasProven() {
        Evidence ofB = new Evidence("b", FIRST, 603, 610, Duration.ofMillis(2700));
        Evidence ofC = new Evidence("c", FIRST, 603, 611, Duration.ofMillis(2900));

        assertThat(next(new NodeEvent.NodeSuspected("a", FIRST, 603), ofB, ofC))
                .contains("a has sent no heartbeat for 2.7 s");
    }

    @Test
    void theEndOfARunThatHasMigratedIsLeftOut() {
        next(migration(null));

        assertThat(next(ended(Ending.ASKED))).isEmpty();
    }

    @Test
    void theLossOfItsNodeInAMigrationIsTold() {
        next(migration(null));

        assertThat(next(ended(Ending.LOST))).contains("vm no longer runs on a: its node was lost");
    }

    @Test
    void theEndOfARunAfterAFailedMigrationIsTold() {
        next(migration(null));
        next(migration("its target has ended"));

        assertThat(next(ended(Ending.ASKED))).contains("vm no longer runs on a");
    }

    @Test
    void aCommandIsNamedInWords() {
        OperatorCommand command =
                new OperatorCommand("id", "anna", "new disk", Instant.EPOCH, new OperatorCommand.BeginMaintenance("a"));

        assertThat(events.next(new Occurrence.Asked(Instant.EPOCH, 0, command)))
                .contains("anna sent the command \"begin maintenance\" for a: new disk");
    }

    private static Event migration(@Nullable String failure) {
        return new MirrorEvent.MigrationChanged(
                "vm", new Migration(ON_A, ON_B, Migration.Stage.COPYING, failure, false), null);
    }

    private static Event ended(Ending ending) {
        return new GuestEvent.RunnerDischarged("vm", ON_A, ending, null, null, "its process has ended");
    }

    private Optional<String> next(Event event, Evidence... evidence) {
        Cause cause = new Cause(Rule.OPERATOR, new Position("node.heartbeats", 611), 611, List.of(evidence), null);
        return events.next(new Occurrence.Decided(Instant.EPOCH, 0, new Decision(1, cause, event)));
    }
}
