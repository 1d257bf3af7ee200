package dev.holdfast.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate and the check of its plan. */
class GateTest {

    private static final String SOURCE = String.join(
            "\n",
            "@Tag(\"long\")",
            "class PullIT {",
            "    @Test",
            "    void once() {}",
            "",
            "    @Tag(\"release\")",
            "    @ParameterizedTest",
            "    @CsvSource({",
            "        \"a\",",
            "    })",
            "    void often(String node) {}",
            "}");

    private static final String GATE = """
            budget 10m
            unavailable no KVM
            slowdown 2
             100 verify
             200 PullIT
            """;

    private static final String PASSES = "echo '1 passed, 0 failed, 0 skipped'";

    @TempDir
    Path folder;

    private Checkout checkout;

    @BeforeEach
    void aGateThatFillsItsBudget() throws Exception {
        checkout = Checkout.withUnits(folder, "often | 5m | one | infra/ci/junit release PullIT");
        checkout.write("one/src/test/java/pull/PullIT.java", SOURCE);
        checkout.write(GateFile.PATH, GATE);
        checkout.write(Gate.MEASURED, "90 verify\n");
        assertThat(checkout.suite("--plan").text()).contains("takes 10.0 min on a slow host");
    }

    @Test
    void thePlanFailsWhenTheSecondsPassTheBudget() throws Exception {
        checkout.write(GateFile.PATH, GATE.replace("200", "201"));

        assertThat(checkout.suite("--plan").code()).isEqualTo(1);
        assertThat(checkout.suite("--plan").text()).contains("its budget is 10.0 min");
    }

    @Test
    void aClassWithoutSecondsIsRefused() throws Exception {
        checkout.write(GateFile.PATH, GATE.replace("200 ", ""));

        assertThat(checkout.suite("--plan").text()).contains("line 5", "lacks its seconds");
    }

    @Test
    void thePlanFailsForALongTestThatRunsNowhere() throws Exception {
        checkout.write(UnitFile.PATH, "other | 5m | one | infra/ci/trixie infra/ci/junit release PullIT");

        assertThat(checkout.suite("--plan").text())
                .contains("PullIT#often runs nowhere")
                .doesNotContain("once");
    }

    @Test
    void thePlanFailsForATestOrPathThatIsGone() throws Exception {
        checkout.write(GateFile.PATH, GATE.replace("PullIT", "PullIT#once+often"));
        checkout.write(UnitFile.PATH, "often | 5m | three | infra/ci/junit release PullIT PushIT");

        assertThat(checkout.suite("--plan").text()).contains("names PullIT#once+often", "names PushIT", "path three");
    }

    @Test
    void theSecondsOfARunAreRecorded() throws Exception {
        junitDoes("echo 'seconds: 150 PullIT'; " + PASSES);

        assertThat(checkout.suite("--gate").code()).isZero();
        assertThat(checkout.suite("--record").code()).isZero();

        assertThat(folder.resolve(GateFile.PATH))
                .hasContent(GATE.replace("100", " 90").replace("200", "150"));
    }

    @Test
    void aFailureOrASkipFailsTheGateUnlessTheThingCannotBeHad() throws Exception {
        junitDoes("echo 'failed: a guest ran twice'; exit 1");
        assertThat(checkout.suite("--gate").text()).contains("a guest ran twice", "gate: FAILED");

        junitDoes("echo 'skipped: no QEMU'; exit 77");
        assertThat(checkout.suite("--gate").code()).isEqualTo(1);

        junitDoes("echo 'skipped: no KVM'; echo '1 passed, 0 failed, 1 skipped'; exit 77");
        assertThat(checkout.suite("--gate").code()).isZero();
    }

    @Test
    void aTestThatMavenSkippedFailsTheGate() throws Exception {
        junitDoes(PASSES);
        checkout.write("services/lib/one/target/surefire-reports/TEST-QuickTest.xml", """
                <testcase name="backsUp" classname="QuickTest" time="0">
                  <skipped type="org.opentest4j.TestAbortedException"><![CDATA[Assumption failed: no restic
                  ]]></skipped>
                </testcase>
                <testcase name="boots" classname="QuickTest" time="0">
                  <skipped message="no KVM"/>
                </testcase>
                """);

        Checkout.Said gate = checkout.suite("--gate");

        assertThat(gate.code()).isEqualTo(1);
        assertThat(gate.text()).containsPattern("QuickTest#backsUp.*no restic").doesNotContain("boots");
    }

    @Test
    void aQuickTestThatMavenDidNotRunFailsTheGate() throws Exception {
        junitDoes(PASSES);
        checkout.write("one/src/test/java/pull/QuickTest.java", "class QuickTest {\n    @Test\n    void runs() {}\n}");
        assertThat(checkout.suite("--gate").text()).contains("did not run QuickTest", "gate: FAILED");

        checkout.write("one/target/surefire-reports/TEST-pull.QuickTest.xml", "<testsuite/>");
        assertThat(checkout.suite("--gate").code()).isZero();
    }

    @Test
    void aJvmThatEndsWithZeroInTheMiddleOfItsTestsFailsTheGate() throws Exception {
        junitDoes("exit 0");

        assertThat(checkout.suite("--gate").text()).contains("ended before its tests did", "gate: FAILED");
    }

    @Test
    void thePlanFailsForCodeThatNoUnitCovers() throws Exception {
        checkout.write("services/new/src/main/java/Code.java", "");

        assertThat(checkout.suite("--plan").text()).contains("no unit covers all of services/new/src/main/java");
    }

    @Test
    void aUnitCoversWhatItsTestsUse() throws Exception {
        checkout.write(UnitFile.PATH, "often | 5m | two | infra/ci/junit release PullIT");
        checkout.write("one/src/test/java/pull/PullIT.java", SOURCE.replace("{}", "{ Cluster.start(); }"));
        checkout.write("one/src/test/java/pull/Cluster.java", "class Cluster {}");
        checkout.commit();
        assertThat(checkout.suite("--changed", "--since", "HEAD", "--dry-run").text())
                .doesNotContain("often");

        checkout.write("one/src/test/java/pull/Cluster.java", "final class Cluster {}");

        assertThat(checkout.suite("--changed", "--since", "HEAD", "--dry-run").text())
                .contains("often");
    }

    private void junitDoes(String script) throws Exception {
        checkout.write("infra/ci/junit", "#!/bin/sh\n" + script + "\n");
        assertThat(folder.resolve("infra/ci/junit").toFile().setExecutable(true))
                .isTrue();
    }
}
