package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.NodeReadiness;
import dev.holdfast.core.node.Processor;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.operations.restore.SmallCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessorChoiceTest {

    private static final List<NodeState> UNLIKE = List.of(
            node("a", true, "Icelake-Server-v6", "Skylake-Server-v5", "Broadwell-v4", "Westmere-v2"),
            node("b", true, "Broadwell-v4", "Westmere-v2"),
            node("c", false));

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "new", textBlock = """
            ''                        | new                      | Broadwell-v4,enforce=on
            cpu: host,                | new                      | host
            cpu: x86-64-v3,           | new                      | x86-64-v3,enforce=on
            cpu: "EPYC,enforce=off",  | new                      | EPYC,enforce=off
            accelerator: emulated,    | new                      | max
            ''                        | cpu: host,               | host
            ''                        | cpu: "EPYC,enforce=on",  | EPYC,enforce=on
            cpu: EPYC,                | cpu: "EPYC,enforce=on",  | EPYC,enforce=on
            cpu: Westmere,            | cpu: Westmere,           | Westmere
            ''                        | accelerator: emulated,   | Broadwell-v4,enforce=on
            """)
    void aNewMachineGetsTheBestThatAllNodesHaveAndAnExistingOneKeepsItsOwn(String file, String before, String cpu) {
        assertThat(ProcessorChoice.ofFile(spec(file), before == null ? null : spec(before), UNLIKE)
                        .machine()
                        .cpu())
                .isEqualTo(cpu);
    }

    @Test
    void whileANodeWithKvmHasNotNamedItsModelsItGetsThatOfItsNode() {
        List<NodeState> nodes = List.of(UNLIKE.getFirst(), node("b", true).withReadiness(null));

        assertThat(ProcessorChoice.ofFile(spec(""), null, nodes).machine().cpu())
                .isEqualTo("host");
    }

    @Test
    void beforeTheRulesOfThisReleaseALevelIsDeclaredInWordsThatOlderNodesKnow() {
        List<String> said = new ArrayList<>();

        assertThat(ProcessorChoice.ofEdit(spec("cpu: x86-64-v2-AES,"), ClusterState.EMPTY, said::add)
                        .machine()
                        .cpu())
                .startsWith("qemu64,+pni")
                .endsWith("+aes");
        assertThat(ProcessorChoice.ofEdit(spec("cpu: auto,"), ClusterState.EMPTY, said::add)
                        .machine()
                        .cpu())
                .isEqualTo("host");
        assertThat(said).singleElement().asString().contains("only between equal hosts");
    }

    private static GuestSpec spec(String more) {
        return SmallCluster.spec(
                "{name: vm, port: 80, probe: {kind: http}, machine: {%s memory: 1GiB, disks: [{file: a.raw}]}}"
                        .formatted(more));
    }

    private static NodeState node(String name, boolean kvm, String... models) {
        Incarnation life = new Incarnation(1, 1);
        Processor processor = kvm ? new Processor("GenuineIntel", name, List.of(models), List.of()) : null;
        return new NodeState(
                name,
                life,
                "boot",
                Liveness.LIVE,
                false,
                false,
                null,
                null,
                1,
                1,
                1,
                Duration.ZERO,
                Duration.ZERO,
                "process",
                1,
                Map.of(),
                null,
                new MachineHost("7.2", kvm, 1, List.of()),
                Map.of(),
                null,
                null,
                null,
                null,
                null,
                new NodeReadiness(life, Duration.ZERO, 1, processor, Map.of()));
    }
}
