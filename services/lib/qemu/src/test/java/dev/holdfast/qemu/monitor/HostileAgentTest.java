package dev.holdfast.qemu.monitor;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Root in a VM decides what its agent answers. */
@NullMarked
class HostileAgentTest {
    private static final Duration WITHIN = Duration.ofMinutes(1);

    static Stream<Arguments> answers() {
        int half = GuestAgent.LONGEST_ANSWER / 2;
        return Stream.of(
                Arguments.of(true, "[".repeat(half) + "]".repeat(half), "cannot be read"),
                Arguments.of(true, "[" + "[],".repeat(half / 2) + "[]]", "cannot be read"),
                Arguments.of(true, "frozen?", "cannot be read"),
                Arguments.of(true, "x".repeat(10 * GuestAgent.LONGEST_ANSWER), "more than 262144 characters"),
                Arguments.of(false, "{}\n".repeat(10 * GuestAgent.MOST_SKIPPED), "answer no question"));
    }

    @ParameterizedTest(name = "{index}: {2}")
    @MethodSource("answers")
    void anAnswerPastALimitIsAFailure(boolean syncs, String answer, String reason, @TempDir Path run)
            throws IOException {
        MachineSockets sockets = MachineSockets.of(run, "vm");
        Files.createDirectories(sockets.agent().getParent());
        try (ServerSocketChannel listening = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            listening.bind(UnixDomainSocketAddress.of(sockets.agent()));
            Thread.ofVirtual().start(() -> serve(listening, syncs, answer));
            GuestAgent agent = new GuestAgent(sockets);

            assertThatThrownBy(agent::ping).isInstanceOf(IOException.class).hasMessageContaining(reason);
            assertThatThrownBy(() -> agent.freeze(WITHIN)).hasMessageContaining(reason);
            assertThatThrownBy(() -> agent.addresses(WITHIN)).hasMessageContaining(reason);
        }
    }

    private static void serve(ServerSocketChannel listening, boolean syncs, String answer) {
        while (listening.isOpen()) {
            try (SocketChannel node = listening.accept()) {
                BufferedReader in = new BufferedReader(Channels.newReader(node, StandardCharsets.UTF_8));
                String sync = in.readLine();
                in.readLine();
                Channels.newOutputStream(node)
                        .write(((syncs ? sync + "\n" : "") + answer + "\n").getBytes(StandardCharsets.UTF_8));
            } catch (IOException _) {
                // The node has heard enough.
            }
        }
    }
}
