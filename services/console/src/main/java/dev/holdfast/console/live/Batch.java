package dev.holdfast.console.live;

import dev.holdfast.encoding.Received;
import dev.holdfast.schemas.Topic;
import java.util.List;
import java.util.Set;

/**
 * What one poll brought; often nothing.
 *
 * @param records in the order of each topic
 * @param atEnd the topics that are now read to their end, as their leaders last reported it
 */
record Batch(List<Received> records, Set<Topic> atEnd) {

    boolean has(Topic topic) {
        return records.stream().anyMatch(received -> received.origin().topic().equals(topic.name()));
    }
}
