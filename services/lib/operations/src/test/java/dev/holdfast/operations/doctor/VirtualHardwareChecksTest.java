package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.node.Processor;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class VirtualHardwareChecksTest {
    private static final Processor EPYC = new Processor("AuthenticAMD", "", List.of(), List.of("ibpb", "amd-ssbd"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Icelake-Server-v2,enforce=on               | pc-q35-7.2     | another maker
            EPYC-Rome-v4,enforce=on                    | pc-q35-7.2     | all nodes have: ibpb, amd-ssbd
            x86-64-v3,+ibpb                            | pc-q35-10.0    | all nodes have: amd-ssbd
            host                                       | pc-i440fx-10.1 | machine.type=pc-i440fx-10.0
            host                                       | pc-q35-11.0    | machine.type=pc-q35-10.0
            """)
    void hardwareThatANewMachineWouldNotGetIsNamed(String cpu, String type, String text) {
        assertThat(checks(cpu, type)).singleElement().asString().contains(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"host", "EPYC-Genoa-v1,-xsaves,+ibpb,+amd-ssbd,enforce=on", "EPYC,ibpb=on,-amd-ssbd"})
    void whatIsRightOrChosenByHandIsNot(String cpu) {
        assertThat(checks(cpu, "pc-q35-10.0")).isEmpty();
    }

    private static List<Check> checks(String cpu, String type) {
        MachineSpec machine = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 64L << 20)
                .set(MachineSpec::cpu, cpu)
                .set(MachineSpec::type, type)
                .set(
                        MachineSpec::disks,
                        List.of(MachineDisk.builder()
                                .set(MachineDisk::file, "a.raw")
                                .build()))
                .build();
        return VirtualHardwareChecks.of("erp", machine, List.of(EPYC, EPYC));
    }
}
