package dev.holdfast.broker;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.messaging.security.ReloadingTls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Kafka's configuration of one node: infra/broker.properties plus what differs from node to node. */
public final class BrokerProperties {
    public static final String CONTROLLER_LISTENER = "CONTROLLER";
    static final String BROKER_LISTENER = "BROKER";
    static final String USERS_LISTENER = "USERS";
    static final String FORWARDED_LISTENER = "FORWARDED";

    /** Environment: the host and port from which {@link Ports#FORWARDED} is forwarded, as clients see them. */
    private static final String FORWARDED_ADDRESS = "HOLDFAST_FORWARDED_ADDRESS";

    private static final String RESOURCE = "/broker.properties";
    private static final String FETCH_TIMEOUT = "controller.quorum.fetch.timeout.ms";
    /**
     * All voters hear the controller last at the same moment. With one timeout they stand for election together, and each votes for
     * itself. With different ones the first is refused, because the other still trusts the controller (KIP-996), and the second wins.
     */
    private static final int FETCH_STEP_MS = 100;

    /**
     * Every topic is made with one of these. Its {@code min.insync.replicas} can stay as it is: Kafka never asks for more copies in sync
     * than a partition has ({@code Partition.effectiveMinIsr}).
     */
    private static final List<String> REPLICATION_FACTORS = List.of(
            "default.replication.factor", "offsets.topic.replication.factor", "transaction.state.log.replication.factor",
            "share.coordinator.state.topic.replication.factor");

    private BrokerProperties() {
    }

    /** @param folder where the broker and the controller keep their logs, and the node its certificates */
    public static Properties of(NodeConfig config, NodeFolder folder) {
        return of(config, folder, System.getenv());
    }

    static Properties of(NodeConfig config, NodeFolder folder, Map<String, String> environment) {
        Properties properties = shared();
        properties.setProperty("node.id", Integer.toString(config.id()));
        properties.setProperty("log.dirs", folder.kafka().toString());
        boolean secure = config.cluster().secure();
        // Bound to the node's own address only; known by a name that each peer resolves to its own relay.
        properties.setProperty("listeners", listeners(config.address(), secure));
        properties.setProperty("advertised.listeners", listeners(config.host(), secure));
        if (secure) {
            secure(properties, folder.secrets());
            Optional.ofNullable(environment.get(FORWARDED_ADDRESS))
                    .filter(address -> !address.isBlank())
                    .ifPresent(address -> addForwardedListener(properties, config.address(), address.strip()));
        }
        if (config.cluster().isAlone()) {
            REPLICATION_FACTORS.forEach(setting -> properties.setProperty(setting, "1"));
        }
        properties.setProperty("controller.quorum.bootstrap.servers", controllers(config.cluster()));
        int place = Math.max(0, slowFirst(config.cluster()).indexOf(config.node()));
        properties.setProperty(
                FETCH_TIMEOUT, Integer.toString(Integer.parseInt(properties.getProperty(FETCH_TIMEOUT)) + place * FETCH_STEP_MS));
        return properties;
    }

    /** A voter that is too slow to lead stands first, so that another one wins. */
    private static List<String> slowFirst(ClusterConfig cluster) {
        return cluster.voters().stream()
                .sorted(Comparator.comparing(voter -> GuestlessVoter.find(cluster.guestless(), voter).map(GuestlessVoter::mayLead).orElse(true)))
                .toList();
    }

    private static Properties shared() {
        try (InputStream resource = BrokerProperties.class.getResourceAsStream(RESOURCE)) {
            if (resource == null) {
                throw new IllegalStateException("broker.properties is missing from this build: build it with the infra/ folder");
            }
            Properties properties = new Properties();
            properties.load(resource);
            return properties;
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read broker.properties", unreadable);
        }
    }

    /** Everybody says who they are, and what acls.yaml does not grant is refused. */
    private static void secure(Properties properties, NodeSecrets secrets) {
        properties.putAll(ReloadingTls.SETTINGS);
        properties.setProperty("ssl.keystore.location", secrets.identity(ServiceName.BROKER).toString());
        properties.setProperty("ssl.truststore.location", secrets.authority().toString());
        properties.setProperty(
                "listener.security.protocol.map",
                BROKER_LISTENER + ":SSL," + CONTROLLER_LISTENER + ":SSL," + USERS_LISTENER + ":SASL_SSL");
        properties.setProperty("ssl.client.auth", "required");
        String users = "listener.name." + USERS_LISTENER.toLowerCase(Locale.ROOT) + ".";
        properties.setProperty(users + "ssl.client.auth", "none");
        properties.setProperty(users + "sasl.enabled.mechanisms", "SCRAM-SHA-512");
        properties.setProperty(
                users + "scram-sha-512.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required;");
        // KIP-368: a connection shows its password again, so one that was changed ends it.
        properties.setProperty(users + "scram-sha-512.connections.max.reauth.ms", "30000");
        ClientLimits.configure(properties);
        properties.setProperty("ssl.principal.mapping.rules", "RULE:^CN=([a-z]+),.*$/$1/,RULE:^CN=(program[.][a-z0-9.-]+),.*$/$1/");
        properties.setProperty("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        properties.setProperty(
                "super.users", "User:" + ServiceName.BROKER + ";User:" + ServiceName.ADMINISTRATOR);
    }

    /** A client follows the addresses that the brokers name, so a forwarded port needs a listener that names the forwarded address. */
    private static void addForwardedListener(Properties properties, String own, String forwarded) {
        if (!forwarded.matches("[A-Za-z0-9.-]+:\\d{1,5}")) {
            throw new IllegalArgumentException(FORWARDED_ADDRESS + " '" + forwarded + "' must be HOST:PORT, for example 127.0.0.1:29091");
        }
        BiConsumer<String, String> append = (key, more) -> properties.setProperty(key, properties.getProperty(key) + "," + more);
        append.accept("listeners", FORWARDED_LISTENER + "://" + own + ":" + Ports.FORWARDED);
        append.accept("advertised.listeners", FORWARDED_LISTENER + "://" + forwarded);
        append.accept("listener.security.protocol.map", FORWARDED_LISTENER + ":SSL");
    }

    private static String listeners(String host, boolean secure) {
        return BROKER_LISTENER + "://" + host + ":" + Ports.BROKER + ","
                + CONTROLLER_LISTENER + "://" + host + ":" + Ports.CONTROLLER
                + (secure ? "," + USERS_LISTENER + "://" + host + ":" + Ports.USERS : "");
    }

    private static String controllers(ClusterConfig cluster) {
        return cluster.voters().stream()
                .map(node -> cluster.hostOf(node) + ":" + Ports.CONTROLLER)
                .collect(Collectors.joining(","));
    }
}
