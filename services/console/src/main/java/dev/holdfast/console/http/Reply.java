package dev.holdfast.console.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;

/**
 * Writes one answer. A failed write is thrown to the JDK's server and the exchange stays open: only then does that
 * server stop counting the connection against its limit.
 */
final class Reply {

    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
                    + "form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Cache-Control",
            "no-store");

    private static final int COMPRESS_FROM_BYTES = 1024;
    private static final int PIECE_BYTES = 64 * 1024;
    private static final Duration ASK_EVERY = Duration.ofMillis(250);
    /** Only a write shows that the browser has left. */
    private static final int MOST_SILENT_ROUNDS = 4;

    private final HttpExchange exchange;
    private final ScheduledExecutorService timer;
    private final Duration writeWithin;

    /** @param writeWithin how long the browser may take for each piece */
    Reply(HttpExchange exchange, ScheduledExecutorService timer, Duration writeWithin) {
        this.exchange = exchange;
        this.timer = timer;
        this.writeWithin = writeWithin;
        HEADERS.forEach(exchange.getResponseHeaders()::set);
    }

    void send(Response.Content content) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Type", content.type());
        headers.set("Vary", "Accept-Encoding");
        content.headers().forEach(headers::set);
        if (isHead() || content.body().length == 0) {
            inTime(() -> exchange.sendResponseHeaders(content.status(), -1));
            return;
        }
        boolean compress = content.body().length >= COMPRESS_FROM_BYTES && takesGzip();
        if (compress) {
            headers.set("Content-Encoding", "gzip");
        }
        byte[] body = compress ? gzip(content.body()) : content.body();
        inTime(() -> exchange.sendResponseHeaders(content.status(), body.length));
        write(body);
        inTime(exchange.getResponseBody()::close);
    }

    void stream(Response.Feed feed, Visitor visitor) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.getResponseHeaders().set("Connection", "close");
        inTime(() -> exchange.sendResponseHeaders(200, isHead() ? -1 : 0));
        if (isHead()) {
            return;
        }
        write("retry: 1000\n\n".getBytes(StandardCharsets.UTF_8));
        int silent = 0;
        while (!visitor.hasLeft()) {
            List<Response.Event> events = feed.next();
            silent++;
            if (!events.isEmpty() || silent >= MOST_SILENT_ROUNDS) {
                write((events.isEmpty() ? ":\n\n" : text(events)).getBytes(StandardCharsets.UTF_8));
                silent = 0;
            }
            try {
                Thread.sleep(ASK_EVERY);
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the console ends");
            }
        }
        inTime(exchange.getResponseBody()::close);
    }

    private static String text(List<Response.Event> events) {
        StringBuilder text = new StringBuilder();
        for (Response.Event event : events) {
            text.append("event: ").append(event.name()).append('\n');
            for (String line : event.data().split("\r\n|\r|\n", -1)) {
                text.append("data: ").append(line).append('\n');
            }
            text.append('\n');
        }
        return text.toString();
    }

    private boolean isHead() {
        return exchange.getRequestMethod().equals("HEAD");
    }

    private boolean takesGzip() {
        return exchange.getRequestHeaders().getOrDefault("Accept-Encoding", List.of()).stream()
                .anyMatch(line -> List.of(line.split("\\s*,\\s*")).contains("gzip"));
    }

    private static byte[] gzip(byte[] plain) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(plain);
        }
        return packed.toByteArray();
    }

    private void write(byte[] bytes) throws IOException {
        OutputStream out = exchange.getResponseBody();
        for (int at = 0; at < bytes.length; at += PIECE_BYTES) {
            int from = at;
            inTime(() -> out.write(bytes, from, Math.min(PIECE_BYTES, bytes.length - from)));
        }
        inTime(out::flush);
    }

    /** The JDK's own limit counts the whole answer, which would end streams. An interrupt closes a blocked channel. */
    private void inTime(Write write) throws IOException {
        Future<?> alarm =
                timer.schedule(Thread.currentThread()::interrupt, writeWithin.toMillis(), TimeUnit.MILLISECONDS);
        try {
            write.run();
        } finally {
            alarm.cancel(false);
        }
    }

    private interface Write {
        void run() throws IOException;
    }
}
