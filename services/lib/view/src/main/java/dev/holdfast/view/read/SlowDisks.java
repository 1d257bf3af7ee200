package dev.holdfast.view.read;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.wire.SlowDisk;
import dev.holdfast.core.node.Timing;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The disks of all nodes that take too long for a small write. */
public final class SlowDisks {

    private SlowDisks() {}

    /** Asks all nodes at once. One that does not answer says nothing of its disks. */
    public static List<SlowDisk> of(ClusterConfig config) {
        Duration limit = Timing.named(config.profile()).slowDisk();
        try (NodeHttp http = new NodeHttp(); ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<List<SlowDisk>>> questions = config.nodes().stream()
                    .<Callable<List<SlowDisk>>>map(node -> () -> http.get(config.addressOf(node), "/disks")
                            .filter(answer -> answer.status() == 200)
                            .map(answer -> SlowDisk.among(node, answer.text(), limit))
                            .orElse(List.of()))
                    .toList();
            return threads.invokeAll(questions).stream()
                    .flatMap(answer -> answer.resultNow().stream())
                    .filter(disk -> disk.mayBeOf(config.clusterId()))
                    .toList();
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }
}
