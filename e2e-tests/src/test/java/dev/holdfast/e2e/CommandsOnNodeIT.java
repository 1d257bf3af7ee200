package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Commands as processes of their own, which a node of their host runs for them. */
@NullMarked
@Order(20)
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommandsOnNodeIT {

    private static final String GUEST = "asked-db";
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final TestCluster cluster = TestCluster.withDatabase(GUEST, Duration.ofSeconds(3));

    @BeforeEach
    void allIsWell() {
        cluster.awaitCalm();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void aCommandNeedsNoKafkaClientAndSeesItsOwnChange() throws Exception {
        Path classes = cluster.folder().resolve("classes.txt");
        String logClasses = "HOLDFAST_JAVA_OPTS=-Xlog:class+load:file=" + classes;

        assertThat(run(0, logClasses, "guest set " + GUEST + " environment.N=7"))
                .contains("takes effect at the next start: environment");
        assertThat(classes).content().contains("dev.holdfast.cli.Main").doesNotContain("KafkaConsumer");

        String shown = run(0, logClasses, "guest show " + GUEST);
        assertThat(shown).containsPattern("N: .?7");
        assertThat(classes).content().doesNotContain("KafkaConsumer");
    }

    @Test
    void aRefusalIsTheSameAsWithoutANode() throws Exception {
        assertThat(run(ExitCode.FAILED, "", "guest stop nobody"))
                .isEqualTo(run(ExitCode.FAILED, "HOLDFAST_READ_LOG=1", "guest stop nobody"));
    }

    @Test
    void atATerminalACommandWaitsForItsEffect() throws Exception {
        assertThat(atTerminal("guest stop " + GUEST)).contains("Stopped " + GUEST + " after", "Its last data is on");
        assertThat(cluster.guest().orElseThrow().runners()).isEmpty();

        assertThat(atTerminal("guest start " + GUEST)).contains("Guest " + GUEST + " answers on");
        assertThat(atTerminal("status")).contains(GUEST).doesNotContain("INCARNATION", "EPOCH");
        assertThat(atTerminal("status --wide")).contains("INCARNATION", "EPOCH");
        assertThat(atTerminal("events")).contains(GUEST + " started on").doesNotContain("epoch");
    }

    @Test
    void nodesThatAreCutOffNeverSayThatAllIsWell() throws Exception {
        cluster.await(
                "all is well",
                PATIENCE,
                () -> cluster.holdfast("status", "--short").code() == 0);
        assertThat(run(0, "", "status --short")).contains("All is well");

        cluster.cutAll();
        try {
            cluster.await(
                    "the log is too old",
                    PATIENCE,
                    () -> cluster.holdfast("status", "--short").code() != 0);
            assertThat(run("", "status --short 2>&1 || echo failed"))
                    .contains("failed")
                    .doesNotContain("All is well");
        } finally {
            cluster.healLinks();
        }
    }

    private String atTerminal(String words) throws IOException, InterruptedException {
        return Command.run(
                0, Path.of(".."), List.of("script", "-qec", "stty cols 140; " + line("", words), "/dev/null"));
    }

    private String run(String variables, String words) throws IOException, InterruptedException {
        return run(0, variables, words);
    }

    private String run(int code, String variables, String words) throws IOException, InterruptedException {
        return Command.run(code, Path.of(".."), List.of("sh", "-c", line(variables, words)));
    }

    private String line(String variables, String words) {
        return "HOLDFAST_NO_BUILD=1 %s ./holdfast --data %s %s"
                .formatted(variables, cluster.machines().data().toAbsolutePath(), words);
    }
}
