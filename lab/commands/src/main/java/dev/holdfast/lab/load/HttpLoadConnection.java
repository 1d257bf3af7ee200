package dev.holdfast.lab.load;

import dev.holdfast.host.process.Deadline;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** A client of the machine that {@code infra/ci/vm-image} makes: each row is a line, {@code run/id/payload/checksum}. */
public final class HttpLoadConnection implements LoadConnection {

    private static final int PARTS = 4;

    private final LoadSettings settings;
    private final Deadline deadline;

    HttpLoadConnection(LoadSettings settings, String name) {
        this.settings = settings;
        this.deadline = new Deadline(name);
    }

    @Override
    public void insert(LoadRow row) throws TimeoutException, ExecutionException, InterruptedException {
        ask("add?" + row.run() + "/" + row.id() + "/" + row.payload() + "/" + row.checksum(), settings.answerTimeout());
    }

    /** Finds only a recent row. A search of all rows takes an emulated machine over a second after half an hour. */
    @Override
    public Optional<LoadRow> read(int id) throws TimeoutException, ExecutionException, InterruptedException {
        return row(ask("last?" + settings.run() + "/" + id + "/", settings.answerTimeout()).strip(), settings.run());
    }

    @Override
    public void readAll(Duration limit, Consumer<LoadRow> consumer)
            throws TimeoutException, ExecutionException, InterruptedException {
        ask("rows?" + settings.run() + "/", limit).lines()
                .flatMap(line -> row(line, settings.run()).stream())
                .forEach(consumer);
    }

    /** The row that a line holds; empty if it is of another run, or none. */
    public static Optional<LoadRow> row(String line, String run) {
        String[] parts = line.split("/", -1);
        if (parts.length != PARTS || !parts[0].equals(run)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new LoadRow(run, Integer.parseInt(parts[1]), parts[2], Long.parseLong(parts[3])));
        } catch (NumberFormatException cutOff) {
            return Optional.empty();
        }
    }

    private String ask(String question, Duration limit) throws TimeoutException, ExecutionException, InterruptedException {
        return deadline.call(() -> {
            var url = URI.create(settings.url() + "/cgi-bin/" + question).toURL();
            HttpURLConnection connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
            try {
                if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                    throw new IOException("status " + connection.getResponseCode());
                }
                return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            } finally {
                connection.disconnect();
            }
        }, limit);
    }

    @Override
    public void close() {
        // Each question has a connection of its own.
    }
}
