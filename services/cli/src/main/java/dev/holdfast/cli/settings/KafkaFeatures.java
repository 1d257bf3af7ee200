package dev.holdfast.cli.settings;

import dev.holdfast.broker.FeatureLevels;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;

/** Raises Kafka's own features to those of this release, as part of an upgrade. */
final class KafkaFeatures {

    private KafkaFeatures() {}

    /** What came of it, as a sentence; empty if there was nothing to raise. Refused by Kafka while a broker is older. */
    static String raise(ClusterConfig config, ClusterFolder folder) {
        try (ClusterAccess access = ClusterAccess.asAdministrator(config, folder)) {
            Map<String, Short> raised = FeatureLevels.raise(access.admin());
            return raised.isEmpty() ? "" : "Kafka's feature levels were raised to this release: " + raised;
        } catch (ExecutionException refused) {
            return stay(refused.getCause().getMessage());
        } catch (KafkaException | Failure noAnswer) {
            return stay(noAnswer.getMessage());
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }

    private static String stay(String why) {
        return "Kafka's feature levels stay at an older release. This does no harm. Reason: " + why
                + ". To raise them, fix that and run 'schemas register' again";
    }
}
