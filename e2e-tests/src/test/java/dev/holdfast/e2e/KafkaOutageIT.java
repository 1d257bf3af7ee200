package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.core.event.NodeEvent.NodeLapsed;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Guests outlive the log. {@link HourUnderLoadIT} has the long form. */
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
class KafkaOutageIT {
    private static final Duration OUTAGE = Duration.ofSeconds(25);

    private TestCluster cluster;
    private Untouched guests;
    private Outages outages;
    private String foreignAuthority;
    private int lapses;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        // First, because this process resolves the nodes' names by the cluster that it has opened last.
        LocalCluster foreign = LocalCluster.create(
                folder.resolve("foreign"), Blueprint.of(3, "default").secured(true));
        foreignAuthority = Files.readString(foreign.folder().node("a").secrets().authority());
        cluster = TestCluster.secured("outage", Duration.ofSeconds(10));
        guests = Untouched.on(cluster);
        outages = new Outages(cluster);
    }

    @BeforeEach
    void awaitProtection() {
        guests.awaitProtected();
        outages.awaitPromises();
        lapses = cluster.events(NodeLapsed.class).size();
    }

    @AfterEach
    void allIsWellWithoutAPerson() {
        cluster.bringUp();
        guests.awaitProtected();
        cluster.await(
                "status says that all is well",
                Duration.ofMinutes(2),
                () -> cluster.holdfast("status").text().contains("All is well"));
        assertThat(cluster.events(NodeLapsed.class)).hasSize(lapses);
        cluster.proveSafety();
    }

    @AfterAll
    void stop() {
        if (guests != null) {
            guests.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void noBrokerAnswersAndTheyReturnOneAfterTheOther() {
        String last = guests.machine().lastWriter().node();
        guests.stayUntouched("an outage of all brokers", () -> outages.stallAndReturnLast(last, OUTAGE));
    }

    @Test
    void noBrokerAnswersWhileOneNodeIsDead() {
        String dead = guests.freeOneNode();

        guests.stayUntouched("an outage of the brokers with one node dead", () -> outages.stallWithout(dead, OUTAGE));
    }

    @Test
    void allCertificatesAreRefused() throws IOException {
        String own = Files.readString(authorityOf("a"));
        // The mirror's link is refused too, so the machine's writes wait.
        guests.outlive("refused certificates", () -> {
            trust(foreignAuthority);
            // Only a new connection shows its certificate.
            outages.nodes().forEach(node -> outages.cutOff(node, Traffic.KAFKA));
            outages.nodes().forEach(node -> outages.awaitOnPromises(node, Duration.ofSeconds(3)));
            cluster.healLinks();
            outages.nodes().forEach(node -> outages.awaitOnPromises(node, OUTAGE));
            trust(own);
            cluster.awaitCalm();
        });
    }

    private void trust(String authority) {
        try {
            for (String node : outages.nodes()) {
                AtomicFile.replace(authorityOf(node), authority);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private Path authorityOf(String node) {
        return cluster.processes().folder().node(node).secrets().authority();
    }
}
