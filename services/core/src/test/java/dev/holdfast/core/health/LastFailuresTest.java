package dev.holdfast.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.Ending;
import dev.holdfast.core.health.HealthFacts.Failure;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import org.junit.jupiter.api.Test;

class LastFailuresTest {

    private final LastFailures failures = new LastFailures();

    @Test
    void whatAGuestDidNotAnswerToSaysMoreThanThatItWasEndedForIt() {
        failures.see(new GuestEvent.GuestUnanswering("db", "a", 7, "no answer within 1 m (probe.startWithin): refused"));
        failures.see(over(7, Ending.FAILED, "it does not answer, killed"));

        assertThat(failures.all()).containsEntry(
                "db", new Failure("a", "no answer within 1 m (probe.startWithin): refused", true));

        failures.see(over(8, Ending.FAILED, "ended by itself, exit code 1"));
        failures.see(over(9, Ending.ASKED, "stopped"));

        assertThat(failures.all()).containsEntry("db", new Failure("a", "ended by itself, exit code 1", false));
    }

    @Test
    void theEndOfTheOldProcessOfALiveMigrationIsNoFailure() {
        failures.see(new GuestEvent.StartConfirmed("db", new Runner("b", new Incarnation(1, 1), 8)));
        failures.see(over(7, Ending.FAILED, "db ended by itself on a under epoch 7: it migrated live"));

        assertThat(failures.all()).isEmpty();
    }

    @Test
    void aGuestThatAnswersHasNotFailed() {
        failures.see(over(7, Ending.REFUSED, "its user does not exist"));
        failures.see(new GuestEvent.GuestAnswering("db", "a", 8));

        assertThat(failures.all()).isEmpty();
    }

    @Test
    void theWordsOfItsNodeStandWithoutWhatIsSaidBesideThem() {
        failures.see(over(7, Ending.FAILED, "db did not start on a under epoch 7: 'postgress' is not an executable file"));

        assertThat(failures.all()).containsEntry("db", new Failure("a", "'postgress' is not an executable file", false));
    }

    @Test
    void aProgramThatEndsWithoutAnErrorIsToStayInTheForeground() {
        failures.see(new GuestEvent.StartConfirmed("db", new Runner("a", new Incarnation(1, 1), 8)));
        failures.see(over(8, Ending.FAILED, "db ended by itself on a under epoch 8: exit code 0"));

        assertThat(failures.all()).containsEntry("db", new Failure(
                "a", "it ended by itself, exit code 0: have its program stay in the foreground", true));
    }

    private static GuestEvent over(long epoch, Ending ending, String proof) {
        return new GuestEvent.RunnerDischarged(
                "db", new Runner("a", new Incarnation(1, 1), epoch), ending, null, null, proof);
    }
}
