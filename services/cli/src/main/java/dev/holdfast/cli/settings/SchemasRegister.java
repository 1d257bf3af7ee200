package dev.holdfast.cli.settings;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.RegisteredSchemas.RegisteredSchema;
import dev.holdfast.operations.registry.RegistryAccess;
import dev.holdfast.operations.registry.RegistryClient;
import dev.holdfast.operations.registry.RegistryException;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.schemas.PublishedSchema;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.NodeHttp;
import dev.holdfast.view.read.StateReader;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Puts the schemas of this build in force: the last step of an upgrade. */
@Command(
        name = "register",
        description = {
            "Activate the schemas and rules of this release after all nodes are upgraded.",
            "Until then, nodes write and decide as the previous release did, so you can still downgrade a node. "
                    + "The command is refused while a node does not know the new schemas. It also raises Kafka's feature levels.",
            "If the cluster has a registry, the schemas are registered there first and the log records their ids. "
                    + "Nodes never contact the registry.",
        },
        footer = {
            "  ./holdfast schemas register",
            "  ./holdfast schemas register --without c   node c is off",
        })
final class SchemasRegister extends Verb {

    /** The last node was restarted a moment ago, and its first answer loads its code. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(10);
    private static final Duration READ_WITHIN = Duration.ofSeconds(30);

    @Option(names = "--without", paramLabel = "NODE", description = {
        "Skip this node because it is off. It cannot start until it is upgraded. May be repeated."})
    private List<String> without = List.of();

    @Override
    public Integer call() {
        SchemaCatalogue catalogue = SchemaCatalogue.load();
        ClusterConfig config = config();
        without.forEach(this::knownNode);
        try (ClusterAccess access = access()) {
            without.forEach(node -> requireOff(access, node));
            RegisteredSchemas before = access.registeredSchemas().orElseThrow(() -> Failure.noAnswer(
                    "the first start of the cluster did not finish. Run './holdfast up' to continue"));
            requireAllNodesKnow(config, notInForce(before, catalogue));
            RegisteredSchemas given = config.registryUrl()
                    .map(url -> registeredAt(url, catalogue, before.version() + 1))
                    .orElseGet(() -> RegisteredSchemas.byContent(catalogue, before.version() + 1));
            List<RegisteredSchema> fresh = fresh(before, given);
            if (!fresh.isEmpty()) {
                putInForce(access, config, before, fresh);
            }
            if (RulesUpgrade.raise(access, config, without)) {
                screen().progress("rules version " + RulesVersion.NEWEST.number() + " is in force");
            }
            String features = KafkaFeatures.raise(config, clusterFolder());
            if (!features.isEmpty()) {
                screen().progress(features);
            }
            return done(
                    fresh.isEmpty()
                            ? "nothing new: all " + given.schemas().size() + " schemas are in force"
                            : fresh.size() + " schemas are in force now; nodes write with them within seconds",
                    Fields.of("registryUrl", given.registryUrl())
                            .and("schemas", given.schemas().size())
                            .and("new", fresh.stream().map(RegisteredSchema::subject).toList())
                            .and("rules", RulesVersion.NEWEST.number()));
        }
    }

    /** Who does not answer here may still decide there, and could not read what the others write. */
    private static void requireOff(ClusterAccess access, String node) {
        new StateReader(access).read()
                .map(present -> present.state().node(node))
                .filter(NodeState::mayRunWhatItNames)
                .ifPresent(known -> {
                    throw Failure.failed("node " + node + " is " + known.liveness().name().toLowerCase(Locale.ROOT)
                            + " according to the log, so it cannot be skipped. Stop it first. Nothing was written");
                });
    }

    private void putInForce(
            ClusterAccess access, ClusterConfig config, RegisteredSchemas before, List<RegisteredSchema> fresh) {
        String url = config.registryUrl().map(URI::toString).orElse("");
        List<RegisteredSchema> all = new ArrayList<>(before.schemas());
        all.addAll(fresh);
        if (config.registryUrl().isPresent()) {
            // Everybody must be able to read the registry's new ids before anybody writes with them.
            write(access, new RegisteredSchemas(before.version(), url, all));
            awaitRead(config, fresh.getLast().id());
        }
        write(access, new RegisteredSchemas(before.version() + 1, url, all));
    }

    /** The newest schemas of this build that are not in force. If a release was skipped, an older node knows some of them. */
    private static List<PublishedSchema> notInForce(RegisteredSchemas before, SchemaCatalogue catalogue) {
        return catalogue.subjects().stream()
                .map(subject -> catalogue.versions(subject).getLast())
                .filter(schema -> before.schemas().stream().noneMatch(known -> known.derivedId() == schema.id()))
                .toList();
    }

    private void requireAllNodesKnow(ClusterConfig config, List<PublishedSchema> schemas) {
        try (NodeHttp http = new NodeHttp()) {
            for (String node : config.nodes().stream().filter(node -> !without.contains(node)).toList()) {
                for (PublishedSchema schema : schemas) {
                    requireKnown(node, schema, http.get(config.addressOf(node), "/schemas/ids/" + schema.id(), FIRST_ANSWER));
                }
            }
        }
    }

    private static void requireKnown(String node, PublishedSchema schema, Optional<NodeHttp.Answer> answer) {
        if (answer.isEmpty()) {
            throw Failure.failed("node " + node + " did not answer whether it knows " + schema.subject() + " version "
                    + schema.version() + ". Start it with this release. If it is off, you can skip it with '--without " + node
                    + "' and upgrade it before its next start. Nothing was written");
        }
        if (answer.get().status() != 200) {
            throw Failure.failed("node " + node + " runs an older release, which cannot read " + schema.subject() + " version "
                    + schema.version() + ": upgrade it first. Nothing was written");
        }
    }

    private void awaitRead(ClusterConfig config, int id) {
        try (NodeHttp http = new NodeHttp()) {
            for (String node : config.nodes()) {
                boolean reads = without.contains(node) || Waiting.until(
                        () -> http.get(config.addressOf(node), "/schemas/ids/" + id)
                                .filter(found -> found.status() == 200)
                                .isPresent(),
                        READ_WITHIN);
                if (!reads) {
                    throw Failure.noAnswer("node " + node + " has not read the registry's new ids within " + READ_WITHIN.toSeconds()
                            + " s. Check the node, then run 'schemas register' again. Nothing is in force yet");
                }
            }
        }
    }

    private static RegisteredSchemas registeredAt(URI url, SchemaCatalogue catalogue, long version) {
        try (RegistryClient registry = new RegistryClient(url, RegistryAccess.of(System.getenv()))) {
            return registry.register(catalogue, version);
        } catch (RegistryException failed) {
            throw Failure.failed(failed.getMessage() + ". Nothing was written; running nodes do not need the registry", failed);
        }
    }

    /** An id that has another meaning now would make values unreadable that stand on the log. */
    private static List<RegisteredSchema> fresh(RegisteredSchemas before, RegisteredSchemas given) {
        List<RegisteredSchema> fresh = new ArrayList<>();
        for (RegisteredSchema each : given.schemas()) {
            RegisteredSchema known = before.schemas().stream()
                    .filter(other -> other.derivedId() == each.derivedId())
                    .findFirst()
                    .orElse(null);
            if (known == null) {
                fresh.add(each);
            } else if (known.id() != each.id()) {
                throw Failure.failed("the registry gives the id " + each.id() + " to " + each.subject() + " version "
                        + each.version() + ", but the log uses id " + known.id() + ". This is another registry, or it lost its data. "
                        + "Nothing was written");
            }
        }
        return fresh;
    }

    private static void write(ClusterAccess access, RegisteredSchemas registered) {
        try {
            access.use(registered);
            access.producer().send(access.encoder().record(
                    TopicCatalogue.CLUSTER_SETTINGS, RegisteredSchemas.KEY, registered)).get();
        } catch (IllegalArgumentException unusable) {
            throw Failure.failed(unusable.getMessage(), unusable);
        } catch (ExecutionException failed) {
            throw Failure.noAnswer("cannot write the schemas to the log: " + failed.getCause().getMessage());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted. Run 'schemas register' again");
        }
    }
}
