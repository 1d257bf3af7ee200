package dev.holdfast.broker;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.wire.PlainHttp;
import dev.holdfast.cluster.wire.SlowDisk;
import dev.holdfast.core.node.Majority;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Asks the other voters whether their disks answer. */
public final class PeerDisks implements AutoCloseable {

    private static final Duration ANSWER = Duration.ofSeconds(1);
    /** A write that takes longer may hang as well. */
    private static final long LONG_MILLIS = 1_000;

    private final NodeConfig config;
    private final HttpClient client = PlainHttp.client(ANSWER);

    public PeerDisks(NodeConfig config) {
        this.config = config;
    }

    /** Whether all disks of a majority do: fewer could not recover the guests of this node. */
    public boolean majorityAnswers() {
        List<CompletableFuture<Boolean>> asked = config.cluster().voters().stream()
                .filter(other -> !other.equals(config.node()))
                .map(other -> ask(other, PeerDisks::allAnswer))
                .toList();
        return Majority.reached((int) asked.stream().filter(CompletableFuture::join).count(), config.cluster().voters().size());
    }

    /** Whether the voter with this number says that the disk of its log takes longer than that for a small write. */
    public boolean logIsSlow(int voter, Duration limit) {
        return config.cluster().voters().stream()
                .filter(node -> config.cluster().idOf(node) == voter)
                .anyMatch(node -> ask(node, disks -> logIsSlow(disks, limit)).join());
    }

    public static boolean logIsSlow(String disks, Duration limit) {
        return SlowDisk.among("", disks, limit).stream().anyMatch(disk -> disk.folder().endsWith("/kafka"));
    }

    private CompletableFuture<Boolean> ask(String other, Predicate<String> question) {
        URI uri = URI.create("http://" + config.cluster().hostOf(other) + ":" + Ports.HTTP + "/disks");
        return client.sendAsync(HttpRequest.newBuilder(uri).GET().timeout(ANSWER).build(), PlainHttp.shortText())
                .thenApply(answer -> answer.statusCode() == 200 && question.test(answer.body()))
                .exceptionally(noAnswer -> false);
    }

    /** Of the answer's lines the second field says for how long a write has been waited for. */
    public static boolean allAnswer(String disks) {
        return !disks.isBlank() && disks.lines().allMatch(line -> Long.parseLong(line.split("\t", -1)[1]) < LONG_MILLIS);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
