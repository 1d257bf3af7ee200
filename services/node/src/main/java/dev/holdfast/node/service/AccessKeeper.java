package dev.holdfast.node.service;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.cluster.security.OwnCertificates;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.AccessTopic;
import dev.holdfast.node.ThreadService;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a node's folder {@code security} up to date: renews its certificates, and follows the access list on the log. */
public final class AccessKeeper extends ThreadService {

    private static final Logger LOG = LoggerFactory.getLogger(AccessKeeper.class);
    private static final Duration BETWEEN_RENEWALS = Duration.ofSeconds(10);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final NodeConfig config;
    private final NodeSecrets secrets;
    private final OwnCertificates certificates;

    private AccessKeeper(NodeConfig config, NodeSecrets secrets) {
        super("access-list");
        this.config = config;
        this.secrets = secrets;
        this.certificates = new OwnCertificates(config.cluster(), config.node(), secrets);
    }

    /** Renews what is due now, and from now on: the broker needs its certificate before any service starts. */
    public static AccessKeeper renewing(NodeConfig config, NodeSecrets secrets) {
        AccessKeeper keeper = new AccessKeeper(config, secrets);
        keeper.renew();
        Thread.ofPlatform().daemon().name("certificates").start(() -> {
            while (true) {
                LockSupport.parkNanos(BETWEEN_RENEWALS.toNanos());
                keeper.renew();
            }
        });
        return keeper;
    }

    private void renew() {
        try {
            if (certificates.renewDue(Instant.now())) {
                LOG.info("this node has renewed its certificates");
            }
        } catch (IOException | RuntimeException failed) {
            LOG.error("the certificates in {} cannot be renewed: {}", secrets.folder(), failed.toString());
        }
    }

    @Override
    protected void run() {
        ClientSettings clients = new ClientSettings(
                config.cluster().brokers(), config.node(), secrets.of(config.isVoter() ? ServiceName.BROKER : ServiceName.HEARTBEAT));
        String said = "";
        while (!Thread.currentThread().isInterrupted()) {
            try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(clients.reader(name()))) {
                follow(new AccessTopic(consumer));
            } catch (IOException | RuntimeException failed) {
                if (!Thread.currentThread().isInterrupted() && !said.equals(failed.getClass().getName())) {
                    LOG.warn("cannot read updates of the access list at present: {}", failed.toString());
                    said = failed.getClass().getName();
                }
                LockSupport.parkNanos(BETWEEN_LOOKS.multipliedBy(3).toNanos());
            }
        }
    }

    private void follow(AccessTopic topic) throws IOException {
        AccessList applied = secrets.accessList();
        while (!Thread.currentThread().isInterrupted()) {
            AccessList list = topic.readToEnd();
            // An older release has kept this version without its second factors or its programs.
            boolean isFuller = list.version() == applied.version()
                    && !(list.factors().equals(applied.factors()) && list.programs().equals(applied.programs()));
            if (list.version() > applied.version() || isFuller) {
                certificates.apply(list, Instant.now());
                applied = list;
                LOG.info("access list {} is in force: {}", list.version(), list.revision().change());
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
    }
}
