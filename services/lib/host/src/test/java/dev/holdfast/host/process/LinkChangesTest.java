package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.host.network.InterfaceList;
import dev.holdfast.host.network.LinkChanges;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A process in a network namespace of its own waits for the kernel's notices. */
class LinkChangesTest {

    @Test
    void aPulledCableEndsTheWaitAndEachNoticeIsTakenOnce() throws IOException {
        Optional<String> missing = Networks.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        try (Networks networks = new Networks(List.of("one"))) {
            List<String> command = new ArrayList<>(networks.on("one"));
            command.addAll(SmallJvm.command(
                    Path.of(System.getProperty("java.home")),
                    System.getProperty("java.class.path"),
                    Listener.class,
                    List.of()));
            Process listener =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            try (BufferedReader said = listener.inputReader()) {
                assertThat(said.readLine()).isEqualTo("quiet");

                networks.run("br0", "ip", "link", "set", "one", "down");

                assertThat(said.lines()).containsExactly("noticed true, no carrier true", "quiet");
            } finally {
                listener.destroyForcibly();
            }
        }
    }

    /** Says what it hears. */
    static final class Listener {

        private static final Duration PATIENCE = Duration.ofSeconds(30);
        private static final int MOST_NOTICES = 20;

        private Listener() {}

        public static void main(String[] arguments) throws IOException {
            try (LinkChanges changes = LinkChanges.subscribe()) {
                awaitQuiet(changes);
                boolean noticed = changes.await(PATIENCE);
                // One about the cable that was plugged in may still have been under way.
                while (noticed && !lacksCarrier()) {
                    noticed = changes.await(PATIENCE);
                }
                System.out.println("noticed " + noticed + ", no carrier " + lacksCarrier());
                awaitQuiet(changes);
            }
        }

        private static boolean lacksCarrier() throws IOException {
            return InterfaceList.lacksCarrier(InterfaceList.read(), Networks.INTERFACE);
        }

        private static void awaitQuiet(LinkChanges changes) throws IOException {
            int notices = 0;
            while (notices < MOST_NOTICES && changes.await(Duration.ZERO)) {
                notices++;
            }
            System.out.println(notices < MOST_NOTICES ? "quiet" : "notices without end");
        }
    }
}
