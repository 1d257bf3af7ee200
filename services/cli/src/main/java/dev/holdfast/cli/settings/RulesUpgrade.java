package dev.holdfast.cli.settings;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.schemas.PublishedSchema;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Host;
import dev.holdfast.view.read.NodeHttp;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Puts the rules of this release in force, once its schemas are. */
final class RulesUpgrade {

    private static final Duration WITHIN = Duration.ofSeconds(30);
    private static final String REMEDY = ". The schemas are in force, the rules are not yet."
            + " Check 'holdfast status', then run 'schemas register' again";

    private RulesUpgrade() {}

    /**
     * @param without nodes that are off
     * @return whether older rules were in force until now
     */
    static boolean raise(ClusterAccess access, ClusterConfig config, List<String> without) {
        if (areNewest(access)) {
            return false;
        }
        config.nodes().stream().filter(node -> !without.contains(node)).forEach(node -> awaitSchemas(config, node));
        write(access, new RaiseRules(RulesVersion.NEWEST, Host.userAndName()));
        if (!Waiting.until(() -> areNewest(access), WITHIN)) {
            throw Failure.noAnswer("the cluster has not decided within " + WITHIN.toSeconds() + " s" + REMEDY);
        }
        return true;
    }

    private static boolean areNewest(ClusterAccess access) {
        return new StateReader(access)
                .read()
                .filter(present -> present.state().hasRules(RulesVersion.NEWEST))
                .isPresent();
    }

    /** Any voter may decide next. One that still wrote with the older schemas would store the state without the version. */
    private static void awaitSchemas(ClusterConfig config, String node) {
        PublishedSchema state = SchemaCatalogue.load().published(TopicCatalogue.CLUSTER_STATE);
        String path = "/subjects/" + state.subject() + "/versions/" + state.version();
        try (NodeHttp http = new NodeHttp()) {
            boolean writes = Waiting.until(
                    () -> http.get(config.addressOf(node), path)
                            .filter(answer -> answer.status() == 200)
                            .isPresent(),
                    WITHIN);
            if (!writes) {
                throw Failure.noAnswer(
                        "node " + node + " has not read the new schemas within " + WITHIN.toSeconds() + " s" + REMEDY);
            }
        }
    }

    private static void write(ClusterAccess access, RaiseRules raise) {
        try {
            access.producer()
                    .send(access.encoder().record(TopicCatalogue.CLUSTER_SETTINGS, RaiseRules.KEY, raise))
                    .get();
        } catch (ExecutionException failed) {
            throw Failure.noAnswer(
                    "cannot write to the log: " + failed.getCause().getMessage() + REMEDY);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted" + REMEDY);
        }
    }
}
