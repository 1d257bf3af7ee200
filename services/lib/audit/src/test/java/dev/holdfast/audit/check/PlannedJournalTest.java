package dev.holdfast.audit.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.Recorded;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.journal.SimulatedJournal;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlannedJournalTest {

    /** These seeds have machines, order and rules. */
    @ParameterizedTest
    @ValueSource(longs = {3, 7, 11, 15, 19, 23})
    void aJournalOfMigrationsAndPlannedWorkPassesTheAudit(long seed) {
        List<byte[]> journal = SimulatedJournal.ofSeed(
                seed,
                List.of(Fault.MIGRATION, Fault.DISARM, Fault.PLANNED_WORK, Fault.POWER_LOSS),
                Recorded.CODECS,
                new CheckpointPlan(200, Duration.ofHours(1)));

        assertThat(Recorded.audit(journal, Bounds.UNKNOWN)).matches(AuditResult::isOk);
    }
}
