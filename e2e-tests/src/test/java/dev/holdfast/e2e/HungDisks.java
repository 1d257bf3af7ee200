package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Timing;
import dev.holdfast.lab.demo.HangingDisk;
import dev.holdfast.lab.load.Gap;
import dev.holdfast.lab.load.LoadReport;
import java.time.Duration;
import java.util.List;

/** Disks of one node that hang at once, and what the clients of the database make of it. */
record HungDisks(TestCluster cluster, List<HangingDisk> disks) {

    private static final Duration HANGS_FOR = Duration.ofMinutes(1);
    /** Until it is noticed, the proof of a silence, and what a start takes on a busy machine. */
    private static final Duration FAILOVER = Timing.FAST.slowDisk().plus(Timing.FAST.silenceUntilFenced()).plusSeconds(9);
    private static final Duration CHECK_WITHIN = Duration.ofMinutes(1);

    /** What a test does while they hang. */
    interface Meanwhile {
        void run() throws InterruptedException;
    }

    /** Lets them hang under load, and waits until all is as before. */
    LoadReport during(Meanwhile meanwhile) throws Exception {
        cluster.beginLoad();
        long begun = System.nanoTime();
        disks.forEach(HangingDisk::hang);
        try {
            meanwhile.run();
        } finally {
            disks.reversed().forEach(HangingDisk::answer);
        }
        cluster.awaitCalm();
        LoadReport rows = cluster.load().checkAfter(begun, CHECK_WITHIN);
        cluster.load().close();
        assertThat(rows.rowsCorrupt()).as("corrupt rows").isZero();
        cluster.proveSafety();
        return rows;
    }

    /** For a minute: clients must not wait longer than for a failover. */
    void measure(String what) throws Exception {
        Duration silent = during(() -> Thread.sleep(HANGS_FOR)).longestGap().map(Gap::length).orElseThrow();
        System.out.printf("%s hung: silent for %.1f s, then on %s%n", what, silent.toMillis() / 1000.0, cluster.owner());
        assertThat(silent).as("silence while %s hung", what).isLessThan(FAILOVER);
    }
}
