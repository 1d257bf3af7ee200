package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecText;
import dev.holdfast.spec.yaml.YamlText;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpecEditTest {

    private static final Path EXAMPLES = Path.of("../../../infra/examples");

    @ParameterizedTest
    @ValueSource(strings = {"guest.yaml", "web-server.yaml", "postgresql.yaml", "mariadb.yaml", "container.yaml"})
    void aSpecificationWrittenAsAFileReadsAsTheSameAgain(String example) {
        GuestSpec spec = SpecText.accepted(GuestSpecFile.read(EXAMPLES.resolve(example)));

        String written = GuestSpecText.yaml(GuestSpecText.fields(spec));

        assertThat(SpecText.accepted(GuestSpecFile.parse("written", written))).isEqualTo(spec);
    }

    @Test
    void targetsCountAtOnceAndOutliveOtherChanges() {
        GuestSpec onTwo = new SpecEdit(example()).set("replication.targets=[a,c]").done();

        assertThat(NextStart.between(example(), onTwo)).isEmpty();
        assertThat(new SpecEdit(onTwo).set("port=81").done().replication().targets()).containsExactly("a", "c");
        assertThat(new SpecEdit(onTwo).set("replication.targets=").done()).isEqualTo(example());
    }

    @Test
    void fieldsAreSetByTheirNamesInTheFile() {
        GuestSpec changed = new SpecEdit(example())
                .set("replication.interval=5s")
                .set("maxDataLoss=10s")
                .set("nodes.preferred=[b, a]")
                .set("environment.TZ=Europe/Berlin")
                .set("probe.query=SELECT 2")
                .done();

        assertThat(changed.replication().interval()).isEqualTo(Duration.ofSeconds(5));
        assertThat(changed.maxDataLoss()).isEqualTo(Duration.ofSeconds(10));
        assertThat(changed.nodes().preferred()).containsExactly("b", "a");
        assertThat(changed.environment()).containsEntry("TZ", "Europe/Berlin");
        assertThat(((ProbeSpec.Sql) changed.probe()).query()).isEqualTo("SELECT 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"15.10", "1e3", "010", "yes", "08:00", "0x1F", "~", "it's", "a: b", "# none", "1_000"})
    void aVariableKeepsItsTextAsTyped(String typed) {
        GuestSpec changed = new SpecEdit(example()).set("environment.VERSION=" + typed).done();

        assertThat(changed.environment()).containsEntry("VERSION", typed);
        assertThat(SpecText.accepted(GuestSpecFile.parse("written", GuestSpecText.yaml(GuestSpecText.fields(changed))))).isEqualTo(changed);
    }

    @Test
    void backupsAreTurnedOnChangedAndTurnedOffWithoutARestart() {
        GuestSpec changed = new SpecEdit(example()).set("backup.to=vault").set("backup.keep.daily=30d").done();

        assertThat(changed.backup().keep().daily()).isEqualTo(Duration.ofDays(30));
        assertThat(NextStart.between(example(), changed)).isEmpty();
        assertThat(new SpecEdit(changed).set("backup=").done()).isEqualTo(example());
    }

    @Test
    void quotesAroundAVariableAreNoPartOfIt() {
        GuestSpec changed = new SpecEdit(example()).set("environment.A=\"15.10\"").set("environment.B='yes'").done();

        assertThat(changed.environment()).containsEntry("A", "15.10").containsEntry("B", "yes");
    }

    @Test
    void otherTextIsNotTakenForANumberEither() {
        GuestSpec changed = new SpecEdit(example()).set("probe.password=1e3").set("port=5432").set("command=[db, 15.10]").done();

        assertThat(((ProbeSpec.Sql) changed.probe()).password()).isEqualTo("1e3");
        assertThat(changed.port()).isEqualTo(5432);
        assertThat(changed.command()).containsExactly("db", "15.10");
    }

    @Test
    void whatNeedsAnotherStartIsNamed() {
        GuestSpec before = example();
        GuestSpec changed = new SpecEdit(before)
                .set("probe.query=SELECT 2").set("maxDataLoss=10s").set("replication.keepDivergent=24h")
                .set("command=[db]").set("user=postgres").set("environment.TZ=").set("replication.interval=5s").done();

        assertThat(NextStart.between(before, changed)).containsExactly("command", "user", "environment", "replication.interval");
        assertThat(NextStart.between(before, before)).isEmpty();
    }

    @Test
    void aGuestCanBeToldToStayOnItsPool() {
        assertThat(example().nodes().leaveUnfitPool()).isTrue();
        assertThat(new SpecEdit(example()).set("nodes.leaveUnfitPool=false").done().nodes().leaveUnfitPool()).isFalse();
    }

    @Test
    void anEmptyValueBringsTheDefaultBack() {
        GuestSpec limited = new SpecEdit(example()).set("maxDataLoss=10s").set("nodes.allowed=[a]").done();

        GuestSpec changed = new SpecEdit(limited).set("maxDataLoss=").set("nodes=").set("environment.TZ=").done();

        assertThat(changed.maxDataLoss()).isNull();
        assertThat(changed.nodes()).isEqualTo(NodeRules.ANY);
        assertThat(changed.environment()).doesNotContainKey("TZ");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "replication.interval=often", "replication.intervall=5s", "port=0", "command=", "maxDataLoss.x=1", "interval", "=5",
        "name=other", "requestedState=stopped", "nodes.allowed=[a",
    })
    void whatCannotBeSetIsRefusedAsBadInput(String assignment) {
        assertThatThrownBy(() -> new SpecEdit(example()).set(assignment).done())
                .isInstanceOfSatisfying(Failure.class, refused -> {
                    assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
                    assertThat(refused).hasMessageContaining(assignment.split("=|\\.")[0]);
                });
    }

    @Test
    void aValueCannotMultiplyItselfByAliases() {
        String doubled = IntStream.range(0, 24)
                .mapToObj(level -> ", &a%d [*a%d, *a%<d]".formatted(level + 1, level))
                .collect(Collectors.joining("", "[&a0 [x]", "]"));

        assertThatIllegalArgumentException().isThrownBy(() -> YamlText.texts(doubled)).withMessageContaining("aliases");
    }

    @Test
    void everyProblemOfAFileIsToldOnALineOfItsOwn() {
        assertThatThrownBy(() -> SpecText.accepted(GuestSpecFile.parse("g.yaml", "name: G\nport: many\n")))
                .hasMessageContaining("\n  g.yaml:1: name 'G'")
                .hasMessageContaining("\n  g.yaml:2: port 'many'");
    }

    static GuestSpec example() {
        return SpecText.accepted(GuestSpecFile.read(EXAMPLES.resolve("guest.yaml")));
    }

}
