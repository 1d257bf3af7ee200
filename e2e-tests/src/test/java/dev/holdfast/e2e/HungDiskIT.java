package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.node.Timing;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.lab.demo.HangingDisk;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each node has a disk for its log, one for its volumes and one for the rest. They stop answering where it hurts most. */
@Order(100)
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
class HungDiskIT {

    private final SequencedMap<Path, HangingDisk> disks = new LinkedHashMap<>();
    private TestCluster cluster;

    @BeforeAll
    void start() {
        assumeTrue(HangingDisk.isPossible(), "only root may mount a disk");
        cluster = TestCluster.ofItsOwn("hung", Blueprint.of(3, "fast"), machines -> {
            machines.expectGuestsToHang();
            machines.cluster().nodes().stream()
                    .flatMap(node -> Stream.of(node.folder().root(), node.folder().kafka(), node.folder().volumes()))
                    .forEach(folder -> disks.put(folder, HangingDisk.below(folder)));
        });
    }

    @AfterAll
    void stop() {
        try {
            if (cluster != null) {
                cluster.close();
            }
        } finally {
            disks.reversed().values().forEach(HangingDisk::close);
        }
    }

    @Test
    void aGuestAnswersWhileTheDiskUnderTheLeaderOfTheLogHangs() throws Exception {
        String leader = new Leaders(cluster).awaitTogether();
        Path log = folder(leader).kafka();

        below(log).during(() -> {
            Thread.sleep(Timing.FAST.leaseAndWd());
            // Promises would keep the guest under a log that stands still, too.
            cluster.await("the log takes the heartbeats of the others", Duration.ofSeconds(10),
                    () -> new Outages(cluster).others(leader).stream().allMatch(this::isQuorate));
            int before = cluster.load().rowsAcknowledged();
            cluster.await("rows are acknowledged", Duration.ofSeconds(50), () -> cluster.load().rowsAcknowledged() > before);
            cluster.await("status names the disk", Duration.ofSeconds(30),
                    () -> cluster.holdfast("status").text().contains(log.toString()));
        });
    }

    @Test
    void aGuestAnswersElsewhereWhileTheDiskOfItsVolumeHangs() throws Exception {
        String owner = cluster.owner();

        below(folder(owner).volumes()).during(() -> cluster.await("it answers elsewhere", Duration.ofSeconds(50),
                () -> cluster.runner().filter(node -> !node.equals(owner)).isPresent()));
    }

    /** It would take two minutes if the guard did not see the disk hang. */
    @Test
    void aGuestAnswersElsewhereWhileItsDiskHangsAndHasTakenTheServicesAlong() throws Exception {
        String owner = cluster.owner();
        ProcessIdentity services = cluster.processes().node(owner).process(NodeProcess.Role.NODE).identity();
        below(folder(owner).volumes()).during(() -> {
            NativeCalls.signal(services, NativeCalls.SIGSTOP);
            cluster.awaitAnsweringElsewhere(owner);
            services.kill();
        });

        assertThat(cluster.events(NodeEvent.PromisesEnded.class)).anyMatch(ended -> ended.summary().contains("its disk hangs"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c"})
    @Tag("release")
    void noDiskOfTheNodeThatLeadsAndRunsTheGuestCostsMoreThanAFailover(String node) throws Exception {
        NodeFolder its = folder(node);
        for (List<Path> folders : List.of(List.of(its.kafka()), List.of(its.volumes()), List.of(its.kafka(), its.volumes(), its.root()))) {
            new Leaders(cluster).gatherOn(node);
            if (!cluster.owner().equals(node)) {
                cluster.moveTo(node);
            }
            below(folders.toArray(Path[]::new)).measure(folders.stream().map(Path::getFileName).toList() + " of " + node);
        }
    }

    private boolean isQuorate(String node) {
        return Compose.answer(cluster.httpOf(node), "/metrics").contains("holdfast_quorate{node=\"" + node + "\"} 1");
    }

    private NodeFolder folder(String node) {
        return cluster.processes().folder().node(node);
    }

    private HungDisks below(Path... folders) {
        return new HungDisks(cluster, Stream.of(folders).map(disks::get).toList());
    }
}
