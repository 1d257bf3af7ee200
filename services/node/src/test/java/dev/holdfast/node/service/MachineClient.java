package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.GuestReport;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/** Adds rows to the small machine all the time, and checks that it stays the same boot and keeps them all. */
final class MachineClient implements AutoCloseable {
    private static final int PATIENCE_MS = 60_000;

    private final int port;
    private final List<String> kept = new CopyOnWriteArrayList<>();
    private final List<String> first;
    private volatile boolean paused;
    private volatile boolean closed;

    MachineClient(TwoNodes nodes, int port, Duration between) throws IOException, InterruptedException {
        this.port = port;
        nodes.await(
                "the machine's answer",
                () -> nodes.messages(GuestReport.GuestHealth.class).stream()
                        .anyMatch(GuestReport.GuestHealth::answering));
        first = get("boot").orElseThrow();
        Thread.ofPlatform().daemon().start(() -> {
            for (int row = 0; !closed; row++) {
                String text = "row" + row;
                if (!paused) {
                    get("add?" + text)
                            .filter(answer -> answer.contains("kept " + text))
                            .ifPresent(_ -> kept.add(text));
                }
                LockSupport.parkNanos(between.toNanos());
            }
        });
    }

    void setPaused(boolean paused) {
        this.paused = paused;
    }

    /** The lines of /cgi-bin/boot. */
    List<String> boot() {
        return first;
    }

    /** Waits for some more rows first. Returns how many there are. */
    int assertSameBootAndAllRows(TwoNodes nodes) throws IOException, InterruptedException {
        int before = kept.size();
        nodes.await("more rows", () -> kept.size() > before + 3);
        List<String> confirmed = List.copyOf(kept);
        assertThat(get("boot").orElseThrow().getFirst()).isEqualTo(first.getFirst());
        assertThat(get("rows").orElseThrow()).containsAll(confirmed);
        return confirmed.size();
    }

    private Optional<List<String>> get(String path) {
        try {
            URLConnection connection = URI.create("http://127.0.0.1:" + port + "/cgi-bin/" + path)
                    .toURL()
                    .openConnection();
            connection.setReadTimeout(PATIENCE_MS);
            try (InputStream answer = connection.getInputStream()) {
                return Optional.of(new String(answer.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList());
            }
        } catch (IOException unanswered) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
