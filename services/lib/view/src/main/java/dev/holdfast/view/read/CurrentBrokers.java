package dev.holdfast.view.read;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;

/**
 * The brokers that a new consumer may ask who leads. One that is cut off from the controller goes on calling itself the
 * leader, and serves the log as it was. A consumer that begins there stays there; one that has heard of the new leader
 * never goes back.
 *
 * <p>A broker gives the offset of its metadata as the epoch of its features ({@code KRaftMetadataCache.features}), to any
 * user.
 */
final class CurrentBrokers {

    /** As long as any request may take. */
    private static final int ANSWER_WITHIN_MS = 1_500;

    private static final Duration CHOICE_LASTS = Duration.ofSeconds(1);
    /** So that a command does not wait for a missing majority before each of its reads. */
    private static final Duration DOUBT_LASTS = Duration.ofSeconds(5);

    private record Answer(String voter, Optional<Long> offset) {}

    private final ClusterConfig cluster;
    private List<String> chosen;
    private long validUntilNanos = System.nanoTime();

    CurrentBrokers(ClusterConfig cluster) {
        this.cluster = cluster;
    }

    /** Their nodes. */
    synchronized List<String> voters(Admin admin) {
        if (System.nanoTime() - validUntilNanos >= 0) {
            MetadataOffsets offsets = ask(admin);
            chosen = offsets.bootstrap();
            validUntilNanos = System.nanoTime() + (offsets.isMajorityCurrent() ? CHOICE_LASTS : DOUBT_LASTS).toNanos();
        }
        return chosen;
    }

    /** Only until a majority is current: a node that is off costs no time. */
    private MetadataOffsets ask(Admin admin) {
        BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
        for (String voter : cluster.voters()) {
            admin.describeFeatures(new DescribeFeaturesOptions()
                            .nodeId(cluster.idOf(voter))
                            .timeoutMs(ANSWER_WITHIN_MS))
                    .featureMetadata()
                    .whenComplete((features, _) -> answers.add(new Answer(
                            voter, Optional.ofNullable(features).flatMap(FeatureMetadata::finalizedFeaturesEpoch))));
        }
        MetadataOffsets offsets = new MetadataOffsets(cluster.voters());
        try {
            for (int open = cluster.voters().size(); open > 0 && !offsets.isMajorityCurrent(); open--) {
                Answer answer = answers.take();
                answer.offset().ifPresent(offset -> offsets.put(answer.voter(), offset));
            }
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
        return offsets;
    }
}
