package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.metadata.BrokerRegistration;
import org.junit.jupiter.api.Test;

class CrashRecoveryTest {
    private static final Uuid DISK = Uuid.randomUuid();
    private static final BrokerRegistration LAST =
            new BrokerRegistration.Builder().setId(1).setEpoch(1000).setDirectories(List.of(DISK)).build();

    @Test
    void aDiskThatWasThereUntilThePowerFailedHasAllThatWasAcknowledged() {
        assertThat(CrashRecovery.doubt(LAST, DISK, 5000, 5300)).isEmpty();
    }

    @Test
    void aNewDiskMayLackRecords() {
        assertThat(CrashRecovery.doubt(LAST, Uuid.randomUuid(), 5000, 5300)).get().asString().contains("not the one it last registered with");
    }

    @Test
    void soMayAnImageOfBeforeTheLastStart() {
        assertThat(CrashRecovery.doubt(LAST, DISK, 1000, 1300)).get().asString().contains("older than its last registration");
    }

    @Test
    void soMayAnImageOfTheSameRun() {
        assertThat(CrashRecovery.doubt(LAST, DISK, 5000, 5481)).get().asString().contains("while 481 records were written");
    }
}
