package dev.holdfast.view.journal;

import dev.holdfast.audit.seek.JournalLog;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Duration;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;

/** A journal that is looked at again and again. It does nothing in between. For one thread; to be closed. */
public interface GrowingJournal extends AutoCloseable {

    /** The journal of a cluster. Closing it closes the way to the cluster. */
    static GrowingJournal of(ClusterAccess access) {
        return new GrowingJournal() {
            private Consumer<byte[], byte[]> consumer;

            @Override
            public Codecs codecs() {
                return access.codecs();
            }

            @Override
            public JournalLog now() {
                if (consumer == null) {
                    consumer = access.consumer();
                }
                return new TopicLog(consumer);
            }

            @Override
            public void close() {
                try (access) {
                    if (consumer != null) {
                        consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
                    }
                }
            }
        };
    }

    Codecs codecs();

    /** What it holds now; it ends with a whole turn. An earlier result must not be used any more. */
    JournalLog now();

    @Override
    void close();
}
