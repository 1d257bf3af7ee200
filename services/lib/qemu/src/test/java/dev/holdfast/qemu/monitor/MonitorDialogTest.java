package dev.holdfast.qemu.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Scanner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Questions to a monitor, and what is read in its answers. */
class MonitorDialogTest {

    private static final String GREETING = "{\"QMP\": {\"version\": {}, \"capabilities\": []}}\n";
    private static final String DONE = "{\"return\": {}}\n";

    @TempDir
    private Path folder;

    @Test
    void anAnswerIsToldFromWhatHappensMeanwhile() throws Exception {
        try (MonitorDialog dialog = dialog(Duration.ofSeconds(20), GREETING, DONE,
                "{\"event\": \"BLOCK_JOB_COMPLETED\", \"data\": {\"error\": \"No space left\"}}\n"
                        + "{\"return\": [{\"id\": \"a\", \"error\": \"No space left\", \"len\": 7}, {\"id\": \"}\\\"{\"}]}\n",
                "{\"error\": {\"class\": \"GenericError\", \"desc\": \"Job not found\"}}\n")) {

            QemuMessage answer = dialog.ask("query-jobs", "{}");

            assertThat(answer.innermost()).hasSize(2).first().satisfies(job -> {
                assertThat(job.text("error")).contains("No space left");
                assertThat(job.number("len")).hasValue(7);
            });
            assertThatThrownBy(() -> dialog.ask("job-dismiss", "{}"))
                    .isInstanceOf(MonitorDialog.Refused.class).hasMessage("QEMU: Job not found");
            assertThatThrownBy(() -> dialog.ask("query-jobs", "{}")).hasMessage("the machine has ended");
        }
    }

    @Test
    void whoeverDoesNotAnswerIsNotAwaitedForEver() {
        assertThatThrownBy(() -> dialog(Duration.ofMillis(100), GREETING, "")).hasMessageContaining("has not answered");
    }

    /** With a monitor that greets, and says one of these to each question; after the last it is gone, unless that was nothing. */
    private MonitorDialog dialog(Duration patience, String greeting, String... answers) throws IOException {
        Path path = folder.resolve("qmp");
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(path));
        Thread.ofVirtual().start(() -> {
            try (server; SocketChannel client = server.accept(); Scanner questions = new Scanner(Channels.newInputStream(client))) {
                client.write(StandardCharsets.UTF_8.encode(greeting));
                for (String answer : answers) {
                    questions.nextLine();
                    client.write(StandardCharsets.UTF_8.encode(answer));
                }
                if (questions.hasNextLine()) {
                    questions.nextLine();
                }
            } catch (IOException closed) {
                // By the test.
            }
        });
        return new MonitorDialog(path, patience);
    }
}
