package dev.holdfast.e2e;

import dev.holdfast.encoding.DeadLetter;
import dev.holdfast.encoding.Received;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.read.TopicTail;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Records of zeros, which a foreign client packs into a few kilobytes. */
final class PackedRecords {

    private static final int MEGABYTE = 1_000_000;
    private static final int ROOM = 110 * MEGABYTE;

    private PackedRecords() {}

    /** Sends a value of 2 MB, and the rest in headers that share its array. Returns the key of its dead letter. */
    static String send(TestCluster cluster, Topic topic, String codec, int megabytes)
            throws ExecutionException, InterruptedException {
        byte[] zeros = new byte[2 * MEGABYTE];
        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>(topic.name(), 0, "cluster".getBytes(StandardCharsets.UTF_8), zeros);
        for (int i = 2; i < megabytes; i += 2) {
            record.headers().add("ce_" + i, zeros);
        }
        try (Producer<byte[], byte[]> producer = cluster.access()
                .producer(Map.of("compression.type", codec, "max.request.size", ROOM, "buffer.memory", (long) ROOM))) {
            return topic + "@" + producer.send(record).get().offset();
        }
    }

    static void awaitRefused(TestCluster cluster, String letterKey) {
        cluster.await(
                letterKey + " is a dead letter",
                Duration.ofMinutes(2),
                () -> reasons(cluster).getOrDefault(letterKey, "").startsWith("too large: "));
    }

    private static Map<String, String> reasons(TestCluster cluster) {
        Map<String, String> reasons = new HashMap<>();
        try (TopicTail tail = cluster.access().tail(TopicCatalogue.DEAD_LETTERS).fromBeginning()) {
            tail.readToEnd(received -> {
                if (received instanceof Received.Message message && message.body() instanceof DeadLetter letter) {
                    reasons.put(letter.letterKey(), letter.reason());
                }
            });
        }
        return reasons;
    }
}
