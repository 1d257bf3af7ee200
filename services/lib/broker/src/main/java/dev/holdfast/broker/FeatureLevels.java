package dev.holdfast.broker;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.MetadataVersion;

/**
 * Levels of Kafka's own features: in which form brokers and controllers write to each other. A cluster has those of the release
 * that made it until they are raised, and then no broker can go back.
 */
public final class FeatureLevels {

    private FeatureLevels() {}

    /**
     * Raises all that are lower than in a cluster that this release makes.
     *
     * @param admin may change the cluster
     * @return those that were raised, with their new level
     * @throws ExecutionException with Kafka's reason, as if a broker that it knows does not have one of these levels
     */
    public static Map<String, Short> raise(Admin admin) throws ExecutionException, InterruptedException {
        Map<String, FinalizedVersionRange> present = admin.describeFeatures().featureMetadata().get().finalizedFeatures();
        Map<String, Short> lower = new TreeMap<>(ofThisRelease());
        lower.entrySet().removeIf(wanted -> {
            FinalizedVersionRange level = present.get(wanted.getKey());
            return (level == null ? 0 : level.maxVersionLevel()) >= wanted.getValue();
        });
        if (!lower.isEmpty()) {
            admin.updateFeatures(
                            lower.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, wanted ->
                                    new FeatureUpdate(wanted.getValue(), FeatureUpdate.UpgradeType.UPGRADE))),
                            new UpdateFeaturesOptions())
                    .all().get();
        }
        return lower;
    }

    /** As {@link BrokerStorage} formats a new cluster. */
    private static Map<String, Short> ofThisRelease() {
        MetadataVersion newest = MetadataVersion.latestProduction();
        Map<String, Short> levels = new HashMap<>(Map.of(MetadataVersion.FEATURE_NAME, newest.featureLevel()));
        Feature.PRODUCTION_FEATURES.forEach(feature -> levels.put(feature.featureName(), feature.defaultLevel(newest)));
        return levels;
    }
}
