package dev.holdfast.setup.bringup;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.messaging.ClusterTopics;
import dev.holdfast.operations.registry.RegistryAccess;
import dev.holdfast.operations.registry.RegistryClient;
import dev.holdfast.operations.registry.RegistryException;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Host;
import dev.holdfast.view.read.TopicTail;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * The part of init that needs brokers: topics, the schemas in force with the ids of the registry if there is one, the rules, and
 * version 1 of the settings, which names the heartbeat log by Kafka's own id. Can be repeated: what is there stays as it is.
 * Nodes begin only when all of it is there.
 */
final class FirstRecords {

    private static final String KEY = "cluster";

    private final ClusterAccess access;
    private final ClusterConfig config;
    private final ClusterFolder folder;

    FirstRecords(ClusterAccess access, ClusterConfig config, ClusterFolder folder) {
        this.access = access;
        this.config = config;
        this.folder = folder;
    }

    /** Whether a topic or the settings are not there yet, as far as the log says. */
    boolean areMissing() {
        try {
            Set<String> there = access.admin().listTopics().names().get();
            return !there.containsAll(TopicCatalogue.ALL.stream().map(Topic::name).toList())
                    || access.registeredSchemas().isEmpty()
                    || !hasSettings();
        } catch (ExecutionException failed) {
            throw Failure.noAnswer("cannot list the topics: " + failed.getCause().getMessage()
                    + "; try './holdfast up' again");
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted while asking for topics");
        }
    }

    /**
     * Writes what is missing.
     *
     * @param progress told each step as one line of text
     * @throws Failure if brokers or registry do not take it, or do not answer
     */
    void write(Consumer<String> progress) {
        try {
            ClusterTopics topics = new ClusterTopics(access.admin());
            if (config.isAlone()) {
                topics.createChangelog();
            }
            List<String> made = topics.createMissing();
            progress.accept(made.isEmpty() ? "all topics exist" : made.size() + " topics made");
            if (access.registeredSchemas().isEmpty()) {
                RegisteredSchemas registered = config.registryUrl()
                        .map(FirstRecords::register)
                        .orElseGet(() -> RegisteredSchemas.byContent(SchemaCatalogue.load(), 1));
                access.use(registered);
                write(RegisteredSchemas.KEY, registered);
                progress.accept(registered.summary());
            }
            if (!hasSettings()) {
                writeRules();
                ClusterSettings settings = settings(topics.ids().get(TopicCatalogue.NODE_HEARTBEATS));
                write(KEY, settings);
                progress.accept(settings.summary());
            }
        } catch (ExecutionException failed) {
            throw Failure.failed("cannot create the topics and settings: " + failed.getCause().getMessage()
                    + ". Run './holdfast up' to continue", failed);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted while creating topics. Run './holdfast up' to continue");
        }
    }

    /** Before the settings, so that every decision follows them. An older release may have begun this init, with its schemas. */
    private void writeRules() throws ExecutionException, InterruptedException {
        RaiseRules rules = new RaiseRules(RulesVersion.NEWEST, Host.userAndName());
        if (access.codecs().of(TopicCatalogue.CLUSTER_SETTINGS).carriesAllOf(rules)) {
            write(RaiseRules.KEY, rules);
        }
    }

    private static RegisteredSchemas register(URI url) {
        try (RegistryClient registry = new RegistryClient(url, RegistryAccess.of(System.getenv()))) {
            return registry.register(SchemaCatalogue.load(), 1);
        } catch (RegistryException failed) {
            throw Failure.failed(failed.getMessage() + ". The nodes are waiting for its ids, and no settings were written. "
                    + "Fix the registry, then run './holdfast up' to continue", failed);
        }
    }

    private void write(String key, Record body) throws ExecutionException, InterruptedException {
        access.producer().send(access.encoder().record(TopicCatalogue.CLUSTER_SETTINGS, key, body)).get();
    }

    private boolean hasSettings() {
        boolean[] found = {false};
        try (TopicTail tail = access.tail(TopicCatalogue.CLUSTER_SETTINGS).fromBeginning()) {
            tail.readToEnd(received -> found[0] |=
                    received instanceof Received.Message message && message.body() instanceof ClusterSettings);
        }
        return found[0];
    }

    private ClusterSettings settings(String heartbeatTopicId) {
        return new ClusterSettings(
                1, config.clusterId(), heartbeatTopicId, config.voters(), List.of(), Timing.named(config.profile()),
                ClusterSettings.COLD_START_WAIT, ClusterSettings.SUSPECT_ROUNDS, nodeKeys(), Host.userAndName(), "init")
                .withGuestless(config.guestless());
    }

    private Map<String, String> nodeKeys() {
        Map<String, String> keys = new TreeMap<>();
        if (config.secure()) {
            config.voters().forEach(node -> keys.put(node, SigningKeys.of(folder.secrets(), node)));
        }
        return keys;
    }
}
