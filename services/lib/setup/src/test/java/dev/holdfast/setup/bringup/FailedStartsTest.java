package dev.holdfast.setup.bringup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedStartsTest {

    private static final String NO_POOL = "node cannot start: no such pool\n";

    private final List<String> said = new ArrayList<>();
    private Path log;
    private FailedStarts starts;

    @BeforeEach
    void aNodeThatFailedYesterday(@TempDir Path data) throws IOException {
        LocalCluster cluster = LocalCluster.create(data, Blueprint.of(3, "fast"));
        log = Files.createDirectories(cluster.node("b").folder().logs()).resolve("node.log");
        Files.writeString(log, NO_POOL.repeat(5));
        starts = new FailedStarts(cluster.nodes(), said::add);
    }

    @Test
    void aNewReasonIsSaidAtOnceAndEndsTheWaitAtTheThirdTime() throws IOException {
        assertThat(after("node cannot start: no su")).isEmpty();
        assertThat(said).isEmpty();

        assertThat(after("ch pool\n")).isEmpty();
        assertThat(said).containsExactly("b did not start and will try again: no such pool");

        assertThat(after(NO_POOL.repeat(2))).containsExactly("b");
        assertThat(starts.explain(Failure.noAnswer("not started: b"))).hasMessageContaining("node b cannot start: no such pool");
        assertThat(said).hasSize(1);
    }

    @Test
    void troublesThatPassDoNotEndTheWait() throws IOException {
        assertThat(after(NO_POOL.repeat(2) + "node b ends: its disk went back\n")).isEmpty();
        assertThat(after(NO_POOL.repeat(3) + "node b ready: broker 2\n")).isEmpty();
    }

    @Test
    void aRotatedLogIsReadFromItsBeginning() throws IOException {
        Files.writeString(log, "");

        assertThat(after(NO_POOL.repeat(3))).containsExactly("b");
    }

    private List<String> after(String printed) throws IOException {
        Files.writeString(log, printed, StandardOpenOption.APPEND);
        return starts.look();
    }
}
