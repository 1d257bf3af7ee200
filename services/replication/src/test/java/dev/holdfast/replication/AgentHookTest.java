package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.QemuMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No machine stays frozen. The test plays its agent. */
@Timeout(30)
class AgentHookTest {

    private static final String DONE = "{\"return\":1}";
    private static final String FROZEN = "{\"return\":\"frozen\"}";
    private static final String THAWED = "{\"return\":\"thawed\"}";
    private static final String BUSY = "{\"error\":{\"desc\":\"busy\"}}";

    private ServerSocketChannel agent;
    private AgentHook hook;
    private PauseLog pauses;

    @BeforeEach
    void anAgentListens(@TempDir Path run) throws IOException {
        MachineSockets sockets = MachineSockets.of(run, "vm");
        Files.createDirectories(sockets.folder());
        agent = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(sockets.agent()));
        pauses = new PauseLog(run, "vm", 1);
        hook = new AgentHook(run, "vm", pauses, false);
    }

    @AfterEach
    void end() throws IOException {
        hook.letGo();
        agent.close();
    }

    @Test
    void aMachineThatAnEarlierServiceLeftFrozenIsThawed() throws IOException {
        hook.takeUp();

        answer("status", BUSY);
        answer("status", FROZEN);
        answer("thaw", DONE);
    }

    @Test
    void aFailedThawIsTriedAgain() throws IOException {
        freeze();
        CompletableFuture<Optional<String>> thaw = run("thaw");
        answer("thaw", BUSY);
        assertThat(thaw.join()).get().asString().contains("could not be thawed");

        answer("status", FROZEN);
        answer("thaw", DONE);
    }

    @Test
    void aSnapshotDoesNotWaitForAThawThatGetsNoAnswer() throws IOException {
        hook.takeUp();
        try (SocketChannel unanswered = agent.accept()) {
            freeze();

            assertThat(Channels.newInputStream(unanswered).readAllBytes()).asString().doesNotContain("thaw");
        }
    }

    @Test
    void theMachineCountsAsPausedFromItsFreezeToItsThaw() throws IOException {
        freeze();
        assertThat(pausedAhead()).isPositive();

        CompletableFuture<Optional<String>> thaw = run("thaw");
        answer("thaw", DONE);

        assertThat(thaw.join()).isEmpty();
        assertThat(pausedAhead()).isZero();
    }

    @Test
    void aFreezeThatFailsCountsAsAPauseForAMinuteAtMost() throws IOException {
        CompletableFuture<Optional<String>> freeze = run("freeze");
        answer("status", THAWED);
        answer("freeze", BUSY);
        answer("thaw", BUSY);

        assertThat(freeze.join()).isPresent();
        assertThat(pausedAhead()).isPositive().isLessThanOrEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void aMachineWhoseAgentIsSilentIsNotPausedByUs() {
        long before = System.nanoTime();

        assertThat(hook.run("freeze", List.of(), Duration.ofMillis(100))).isPresent();

        assertThat(pauses.between(before, Long.MAX_VALUE)).isZero();
    }

    private Duration pausedAhead() {
        return pauses.between(System.nanoTime(), Long.MAX_VALUE);
    }

    private void freeze() throws IOException {
        CompletableFuture<Optional<String>> freeze = run("freeze");
        answer("status", THAWED);
        answer("freeze", DONE);
        assertThat(freeze.join()).isEmpty();
    }

    private CompletableFuture<Optional<String>> run(String name) {
        return CompletableFuture.supplyAsync(() -> hook.run(name, List.of(), Duration.ofSeconds(20)));
    }

    private void answer(String expected, String answer) throws IOException {
        try (SocketChannel asker = agent.accept()) {
            BufferedReader questions = new BufferedReader(Channels.newReader(asker, StandardCharsets.UTF_8));
            long id = new QemuMessage(questions.readLine()).number("id").orElseThrow();
            assertThat(questions.readLine()).contains("guest-fsfreeze-" + expected);
            asker.write(StandardCharsets.UTF_8.encode("{\"return\":" + id + "}\n" + answer + "\n"));
        }
    }
}
