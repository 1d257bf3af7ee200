package dev.holdfast.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.probe.ProbeResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SqlProcessTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final SqlQuestion SOUND = new SqlQuestion("jdbc:hsqldb:mem:sound", "SA", null, "VALUES 1");

    @Test
    void aDatabaseThatAnnouncesAGigabyteFailsOnlyItsOwnProbe() throws Exception {
        try (ServerSocket hostile = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // The probe asks twice.
            IntStream.range(0, 2).forEach(_ -> Thread.ofVirtual().start(() -> announce(hostile)));
            String url =
                    "jdbc:postgresql://127.0.0.1:" + hostile.getLocalPort() + "/db?sslmode=disable&gssEncMode=disable";

            ProbeResult result = SqlProcess.ask("hostile", new SqlQuestion(url, "user", null, "SELECT 1"), TIMEOUT);

            assertThat(result).asString().contains("Refusing", "does not fit");
        }
        assertThat(SqlProcess.ask("sound", SOUND, TIMEOUT)).isInstanceOf(ProbeResult.Answering.class);
    }

    @Test
    void theEndOfTheProcessIsNoSilenceOfAGuest() throws InterruptedException {
        SqlProcess.ask("sound", SOUND, TIMEOUT);
        List<ProcessHandle> processes = ProcessHandle.current()
                .children()
                .filter(child -> child.info().arguments().isEmpty()
                        || child.info().commandLine().orElse("").contains("-Xms4m"))
                .toList();
        assertThat(processes).isNotEmpty();
        processes.forEach(ProcessHandle::destroyForcibly);

        assertThat(SqlProcess.ask("sound", SOUND, TIMEOUT)).isInstanceOf(ProbeResult.Answering.class);
    }

    /** PostgreSQL's AuthenticationOk, and then the head of a notice. */
    private static void announce(ServerSocket server) {
        try (Socket probe = server.accept()) {
            probe.getOutputStream()
                    .write(ByteBuffer.allocate(14)
                            .put((byte) 'R')
                            .putInt(8)
                            .putInt(0)
                            .put((byte) 'N')
                            .putInt(1 << 30)
                            .array());
            byte[] mebibyte = new byte[1 << 20];
            for (int sent = 0; sent < 1024; sent++) {
                probe.getOutputStream().write(mebibyte);
            }
        } catch (IOException _) {
            // The probe has left.
        }
    }
}
