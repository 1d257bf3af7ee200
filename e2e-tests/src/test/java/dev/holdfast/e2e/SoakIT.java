package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.holdfast.backup.TestTarget;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Three {@link LabNodes} carry {@link SoakGuests} for two hours, while {@link SoakFaults} strike one after the other. After each fault,
 * no guest has run twice and no row is lost but those that a receipt gives up. At the end, backups still work, and replay and audit pass.
 *
 * <p>It needs {@code infra/ci/junit --own-network}. {@code -Dminutes=5} is a short form.
 * {@code -Dseed=N} chooses other faults, and {@code -Dfaults=POWER_CUT,MIX} only those.
 */
@Tag("release")
@NeedsMachines
@Timeout(value = 1, unit = TimeUnit.DAYS)
class SoakIT {

    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("minutes", 120));
    private static final long SEED = Long.getLong("seed", 1);

    private final Random random = new Random(SEED);
    private TestCluster cluster;
    private SoakGuests guests;
    private SoakFaults faults;

    @BeforeEach
    void start() throws Exception {
        TestTarget.needTools();
        cluster = TestCluster.onLabMachines(SoakGuests.MIRRORED);
        guests = new SoakGuests(cluster);
        faults = new SoakFaults(cluster, guests, random);
        guests.awaitProtected();
    }

    @AfterEach
    void stop() {
        try (TestCluster started = cluster;
                SoakGuests _ = guests) {
            if (started != null) {
                started.proveSafety();
            }
        }
    }

    @Test
    void everyFault() throws Exception {
        soak(faults.all(), () -> "");
        if (System.getProperty("faults") == null) {
            guests.requireFailovers();
        }
    }

    @Test
    void nothingGrowsWithoutKills() throws Exception {
        Footprints footprints = new Footprints(cluster.visible(), LENGTH);
        LabNodes nodes = (LabNodes) cluster.machines();
        soak(faults.withoutKills(), () -> {
            nodes.awaitClosedConnections();
            return "; all nodes " + footprints.sample() + ", sockets " + footprints.countSockets();
        });
        assertAll(footprints::requireNoGrowth, cluster::proveNobodyFencedBut);
    }

    /** Every kind comes once before any comes again. */
    private void soak(Map<String, Consumer<String>> kinds, Callable<String> figures) throws Exception {
        String chosen = System.getProperty("faults", String.join(",", kinds.keySet()));
        List<String> names = List.of(chosen.split(","));
        assertThat(kinds.keySet()).containsAll(names);
        System.out.printf("soak: -Dminutes=%d -Dseed=%d -Dfaults=%s%n", LENGTH.toMinutes(), SEED, chosen);
        Map<String, Integer> counts = new TreeMap<>();
        List<String> due = new ArrayList<>();
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < LENGTH.toNanos()) {
            if (due.isEmpty()) {
                due.addAll(names);
            }
            String name = due.remove(random.nextInt(due.size()));
            String rows = strike(name, kinds.get(name));
            counts.merge(name, 1, Integer::sum);
            long minute = Duration.ofNanos(System.nanoTime() - begun).toMinutes();
            System.out.printf("soak: minute %d, after %s: %s%s%n", minute, name, rows, figures.call());
        }
        System.out.println("soak: the faults were " + counts);
        guests.requireBackups();
    }

    private String strike(String name, Consumer<String> fault) throws Exception {
        Instant since = Instant.now();
        String victim = faults.victim();
        System.out.printf("soak: %s, with node %s as the choice%n", name, victim);
        fault.accept(victim);
        faults.repair();
        guests.awaitProtected();
        guests.requireSingleRuns();
        return guests.requireRows(since, SoakFaults.unheard(name));
    }
}
