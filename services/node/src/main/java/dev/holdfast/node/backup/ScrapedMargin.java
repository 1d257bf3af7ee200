package dev.holdfast.node.backup;

import dev.holdfast.backup.work.LeaseMargin;
import dev.holdfast.cluster.config.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lease margin where heartbeat runs in another process. Its metrics are read once a second, and the margin runs down while they do
 * not answer.
 */
final class ScrapedMargin implements LeaseMargin {

    private static final Duration ASK_EVERY = Duration.ofSeconds(1);
    private static final int ANSWER_WITHIN_MILLIS = 2_000;
    private static final Pattern METRIC = Pattern.compile("(?m)^holdfast_lease_margin_seconds\\{.*} ([0-9.E-]+)$");

    private final Thread asking;
    private volatile long endsAtNanos;

    /** Until the first answer the whole lease is assumed. */
    ScrapedMargin(String address, Duration lease) {
        this.endsAtNanos = System.nanoTime() + lease.toNanos();
        this.asking = Thread.ofPlatform().daemon().name("lease-margin").unstarted(() -> ask(address));
        asking.start();
    }

    @Override
    public Duration left() {
        return Duration.ofNanos(endsAtNanos - System.nanoTime());
    }

    private void ask(String address) {
        while (!asking.isInterrupted()) {
            long askedAt = System.nanoTime();
            metrics(address).flatMap(ScrapedMargin::in).ifPresent(margin -> endsAtNanos = askedAt + margin.toNanos());
            LockSupport.parkNanos(ASK_EVERY.toNanos());
        }
    }

    private static Optional<String> metrics(String address) {
        try {
            URI metrics = URI.create("http://" + address + ":" + Ports.HTTP + "/metrics");
            URLConnection connection = metrics.toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(ANSWER_WITHIN_MILLIS);
            connection.setReadTimeout(ANSWER_WITHIN_MILLIS);
            connection.setRequestProperty("Accept", "text/plain");
            try (InputStream body = connection.getInputStream()) {
                return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** The margin in a node's metrics. */
    static Optional<Duration> in(String metrics) {
        Matcher line = METRIC.matcher(metrics);
        return line.find()
                ? Optional.of(Duration.ofMillis(Math.round(Double.parseDouble(line.group(1)) * 1000)))
                : Optional.empty();
    }

    @Override
    public void close() {
        asking.interrupt();
    }
}
