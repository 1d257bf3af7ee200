package dev.holdfast.guard.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.guard.LiveAddress;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node's process is a real one, which does nothing. */
@NullMarked
class HungStartTest {

    private final Path folder;
    private final HttpServer live;
    private final List<String> log = new ArrayList<>();
    private final HungStart watch;
    private Process node = sleeper();
    private boolean isAwaited = true;

    HungStartTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        live = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        live.start();
        LiveAddress.write(folder, "127.0.0.1", live.getAddress().getPort());
        watch = new HungStart(
                folder,
                () -> isAwaited,
                () -> ProcessIdentity.of((int) node.pid()).orElse(null),
                log::add);
    }

    private static Process sleeper() throws IOException {
        return new ProcessBuilder("sleep", "600").start();
    }

    @AfterEach
    void end() {
        node.destroyForcibly();
        live.stop(0);
    }

    private void checkAt(int... seconds) {
        Arrays.stream(seconds).mapToObj(Duration::ofSeconds).forEach(watch::check);
    }

    @Test
    void aProcessThatDoesNotAnswerIsKilledAndTheNextGetsTwiceAsLong() throws Exception {
        live.stop(0);
        checkAt(0, 39);
        assertThat(log).isEmpty();

        checkAt(40);
        assertThat(node.waitFor()).isEqualTo(137);

        node = sleeper();
        checkAt(41, 120);
        assertThat(log).hasSize(1);
        checkAt(121);
        assertThat(log).hasSize(2);
    }

    @Test
    void aProcessThatAnswersMayWaitForTheLog() {
        checkAt(0, 40, 400);

        assertThat(log).isEmpty();
    }

    @Test
    void aProcessThatNoGuardWaitsForIsLeftAlone() {
        live.stop(0);
        isAwaited = false;

        checkAt(0, 40, 400);

        assertThat(log).isEmpty();
    }

    @Test
    void soIsOneWhoseAddressIsUnknown() throws IOException {
        Files.delete(folder.resolve("node.live"));

        checkAt(0, 40, 400);

        assertThat(log).isEmpty();
    }
}
