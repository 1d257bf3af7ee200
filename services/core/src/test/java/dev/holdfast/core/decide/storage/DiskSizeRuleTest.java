package dev.holdfast.core.decide.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Runner;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A disk without a size in its specification, as an import may leave it, has 8 GiB. */
class DiskSizeRuleTest {

    private static final long GIB = 1L << 30;

    private final Cluster cluster = Cluster.withDbOnA();

    @ParameterizedTest
    @CsvSource({"7, false", "8, true", "9, true"})
    void itCannotGetLessThanItHas(long gibibytes, boolean accepted) {
        measured(null, 0);

        cluster.declare(machine(gibibytes * GIB));

        assertThat(cluster.last(CommandAnswered.class).accepted()).isEqualTo(accepted);
    }

    @Test
    void aSmallerSizeThatItAlwaysHadBlocksNoOtherChange() {
        measured(GIB, 0);

        cluster.declare(machine(GIB).with(GuestSpec::requestedState, RequestedState.STOPPED));

        assertThat(cluster.last(CommandAnswered.class).accepted()).isTrue();
    }

    @Test
    void whatAnotherRunMeasuredDoesNotCount() {
        measured(null, 1);

        assertThat(cluster.db().disks()).isEmpty();
    }

    private void measured(Long specified, int epochsLater) {
        cluster.declare(machine(specified));
        Runner run = cluster.db().runners().getFirst();
        cluster.report(new ReplicaReport.DiskSizes(
                "db", run.node(), run.incarnation(), run.epoch() + epochsLater, Map.of("system.raw", 8 * GIB)));
    }

    private static GuestSpec machine(Long size) {
        MachineDisk disk = MachineDisk.builder()
                .set(MachineDisk::file, "system.raw")
                .set(MachineDisk::sizeBytes, size)
                .build();
        return Guests.db().toBuilder()
                .set(GuestSpec::command, List.of())
                .set(
                        GuestSpec::machine,
                        MachineSpec.builder()
                                .set(MachineSpec::memoryBytes, GIB)
                                .set(MachineSpec::cpu, "max")
                                .set(MachineSpec::disks, List.of(disk))
                                .set(MachineSpec::accelerator, MachineSpec.Accelerator.EMULATED)
                                .build())
                .build();
    }
}
