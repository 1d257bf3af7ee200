package dev.holdfast.messaging;

import dev.holdfast.encoding.Received;
import java.util.List;

/** The orders that a reader needs for as long as a guest runs, which may be longer than their topic keeps them. */
public interface KeptOrders {
    KeptOrders NONE = new KeptOrders() {
        @Override
        public void note(Received received) {}

        @Override
        public List<Received> between(String topic, long from, long to) {
            return List.of();
        }
    };

    /** Told of each record that is read. It must not block. */
    void note(Received received);

    /** Those from the first offset to before the second, oldest first. */
    List<Received> between(String topic, long from, long to);
}
