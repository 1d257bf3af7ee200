package dev.holdfast.qemu.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.node.Processor;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With the real QEMU, whose emulator stands for a host that lacks AVX-512. */
class ProcessorModelsTest {

    @BeforeEach
    void needsQemu() {
        assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
    }

    @Test
    void aNodeNamesTheModelsThatItCanGiveWholeWithTheBestFirst() throws IOException {
        Processor processor = ProcessorModels.of("tcg");

        assertThat(processor.vendor()).isEqualTo("AuthenticAMD");
        assertThat(processor.models())
                .containsSubsequence("x86-64-v3", "Westmere-v1", "Nehalem-v1")
                .doesNotContain("Westmere", "Skylake-Server-v5", "x86-64-v4", "qemu64-v1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x86-64-v2-AES,enforce=on", "X86-64-V2", "x86-64-v4", "Westmere-v1,enforce=on"})
    void aModelThatStartsIsAccepted(String cpu) {
        assertThatCode(() -> ProcessorModels.require(machine(cpu), Lookups.fresh()))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x86-64-v4,enforce=on | doesn't support requested feature
            Westmare             | unable to find CPU model
            """)
    void oneThatDoesNotIsALackThatNamesTheCause(String cpu, String cause) {
        assertThatThrownBy(() -> ProcessorModels.require(machine(cpu), Lookups.fresh()))
                .isInstanceOf(Lack.class)
                .hasMessageContainingAll(cpu, cause, "machine.cpu=auto");
    }

    private static MachineSpec machine(String cpu) {
        return MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 64L << 20)
                .set(MachineSpec::cpu, cpu)
                .set(MachineSpec::accelerator, MachineSpec.Accelerator.EMULATED)
                .set(
                        MachineSpec::disks,
                        List.of(MachineDisk.builder()
                                .set(MachineDisk::file, "a.raw")
                                .build()))
                .build();
    }
}
