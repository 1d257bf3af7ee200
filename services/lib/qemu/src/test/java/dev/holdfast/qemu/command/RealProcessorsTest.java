package dev.holdfast.qemu.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.node.Processor;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The choice of {@code auto} for recorded hosts, among the models of the QEMU that is installed. */
@NullMarked
class RealProcessorsTest {
    /** KVM turns these off in every model, or they belong to nested virtualization, or the host need not have them. */
    private static final String NOT_ASKED_OF_THE_HOST =
            "acpi|monitor|topoext|svm.*|npt|nrip-save|vnmi|vmx.*|kvm.*|lbrv|tsc-scale|vmcb-clean|flushbyasid|pause-filter|pfthreshold"
                    + "|v-vmsave-vmload|vgif";

    private static final Properties HOSTS = new Properties();
    private static final Map<String, List<String>> MODELS = new HashMap<>();

    @BeforeAll
    static void askQemu() throws IOException {
        assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        try (InputStream recorded = RealProcessorsTest.class.getResourceAsStream("/processors.properties")) {
            HOSTS.load(recorded);
        }
        String help = Command.of(QemuProgram.require().path().toString(), "-cpu", "help")
                .run()
                .output();
        List<String> names = Pattern.compile("(?m)^(?:x86)? +(\\S+-v\\d+) ")
                .matcher(help.substring(0, help.indexOf("Recognized CPUID flags")))
                .results()
                .map(found -> found.group(1))
                .toList();
        MODELS.putAll(ProcessorModels.features(List.of("-machine", "none,accel=tcg"), names));
    }

    @Test
    void aNewAmdServerGetsAModelOfAmdAlthoughOneOfIntelHasMoreFeatures() throws IOException {
        Processor epyc = host("AuthenticAMD", "epyc-9654");

        assertThat(epyc.models()).contains("Icelake-Server-v2");
        assertThat(auto(epyc))
                .matches("EPYC-(Milan|Genoa)-v\\d,-xsaves,.*")
                .contains("+ibpb", "+amd-stibp", "+amd-ssbd");
    }

    @Test
    void aRyzenKeepsItsFlagsAgainstSpeculation() throws IOException {
        assertThat(auto(host("AuthenticAMD", "ryzen-3900x")))
                .startsWith("EPYC-")
                .endsWith(",+stibp,+ssbd,+ibpb,+amd-ssbd,+virt-ssbd");
    }

    @Test
    void aXeonKeepsItsFlagsAgainstSpeculation() throws IOException {
        assertThat(auto(host("GenuineIntel", "xeon-9242")))
                .startsWith("Cascadelake-Server-v")
                .contains("+spec-ctrl,+stibp,+ssbd,+md-clear");
    }

    @Test
    void hostsOfTwoMakersShareALevelAndOnlyTheFlagsThatBothHave() throws IOException {
        assertThat(auto(host("GenuineIntel", "xeon-9242"), host("AuthenticAMD", "epyc-9654")))
                .isEqualTo("x86-64-v4,+spec-ctrl,+stibp,+ssbd,+ibpb,+amd-ssbd");
    }

    /** QEMU must also understand the choice. */
    private static String auto(Processor... hosts) throws IOException {
        String cpu = Processor.bestCommonModel(List.of(hosts)).orElseThrow();
        ProcessorModels.require(
                MachineSpec.builder()
                        .set(MachineSpec::memoryBytes, 64L << 20)
                        .set(MachineSpec::cpu, cpu)
                        .set(MachineSpec::accelerator, MachineSpec.Accelerator.EMULATED)
                        .set(
                                MachineSpec::disks,
                                List.of(MachineDisk.builder()
                                        .set(MachineDisk::file, "a.raw")
                                        .build()))
                        .build(),
                Lookups.fresh());
        return cpu;
    }

    private static Processor host(String vendor, String name) {
        List<String> features = List.of((HOSTS.getProperty("all") + " " + HOSTS.getProperty(name)).split(" +", -1));
        Map<String, List<String>> usable = new HashMap<>(MODELS);
        usable.values()
                .removeIf(model -> model.stream()
                        .anyMatch(each -> !features.contains(each) && !each.matches(NOT_ASKED_OF_THE_HOST)));
        return ProcessorModels.of(vendor, features, usable);
    }
}
