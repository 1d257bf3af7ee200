package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.RunnerDischarged;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.terminal.RunningMachine;
import dev.holdfast.operations.terminal.ScreenRelay;
import dev.holdfast.operations.terminal.SerialLine;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.setup.local.NodeProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A small virtual machine under load on a real cluster: moved in order, without its node, without its guard. */
@Order(103)
@Tag("long")
class VirtualMachineIT {

    static {
        // Where the recipe of its disk is.
        System.setProperty("holdfast.home", Path.of("..").toAbsolutePath().normalize().toString());
    }

    private static final DemoGuest MACHINE = DemoGuest.ofKind("vm").orElseThrow();
    private static final Duration CHECK = Duration.ofMinutes(1);

    /** Of its firmware, as Linux shows it. */
    private static final String VARIABLE = "/sys/firmware/efi/efivars/Holdfast-5a1c5a40-7d5c-4c57-9d0c-6e0b2f1d4a11";

    @Test
    void aMachineLosesNoRowWhenItIsMovedAndOnlyTheNewestWhenItsNodeLosesPower() throws Exception {
        try (TestCluster cluster = machine()) {
            cluster.keepFromOthers();
            Runnable witness = MACHINE.witness(cluster.machines().evidence());
            String first = cluster.owner();
            aPersonReachesIt(MachineSockets.of(cluster.processes().folder().node(first).run(), MACHINE.name()));
            cluster.beginLoad(MACHINE.load(cluster.machines().guestAddress(), "run"));

            cluster.holdfast(0, "guest", "switchover", MACHINE.name(), "--why", "test");
            cluster.awaitAnsweringElsewhere(first);
            assertThat(cluster.load().check(CHECK).rowsLost()).as("rows lost in an orderly move").isZero();
            assertThat(cluster.events(RunnerDischarged.class)).anyMatch(event -> event.summary().contains("it migrated live"));

            type(cluster, "echo whole > /disk/chart; sync");
            cluster.holdfast(0, "guest", "snapshot", MACHINE.name(), "whole");
            type(cluster, "echo broken > /disk/chart; sync");

            String second = cluster.owner();
            long before = System.nanoTime();
            assertThat(cluster.holdfast(0, "replicate", "now", MACHINE.name()))
                    .as("a machine under load runs on while it is copied").containsPattern("guest paused [0-9] ms");
            long blow = System.nanoTime();
            cluster.kill(second);
            cluster.awaitAnsweringElsewhere(second);
            LoadReport report = cluster.load().checkAfter(blow, CHECK);
            assertThat(report.rowsCorrupt()).isZero();
            assertThat(report.firstLostAt()).as("what was acknowledged before the newest copy is there")
                    .satisfiesAnyOf(none -> assertThat(none).isEmpty(), at -> assertThat(at.get() - before).isPositive());
            assertThat(cluster.holdfast(0, "receipt", MACHINE.name())).contains("data loss");

            long epoch = cluster.epoch();
            cluster.holdfast(0, "guest", "rollback", MACHINE.name(), "whole", "--yes");
            cluster.awaitAnsweringAgain(epoch);
            assertThat(type(cluster, "cat /disk/chart")).as("a snapshot outlives its node").contains("whole");

            String third = cluster.owner();
            NodeProcess guard = cluster.processes().node(third).processes().stream()
                    .filter(process -> process.role() == NodeProcess.Role.GUARD).findFirst().orElseThrow();
            assertThat(cluster.guestProcesses(third)).isNotEmpty();
            cluster.signal(guard, "KILL");
            assertThat(Waiting.until(() -> cluster.guestProcesses(third).isEmpty(), Duration.ofSeconds(10)))
                    .as("no QEMU lives without its guard").isTrue();

            witness.run();
            cluster.proveSafety();
        }
    }

    static TestCluster machine() {
        Optional<String> missing = MACHINE.missing();
        Assumptions.assumeTrue(missing.isEmpty(), () -> missing.orElse("") + "; infra/ci/prepare installs it");
        return TestCluster.with(MACHINE, Duration.ofSeconds(3));
    }

    @Test
    @Tag("release")
    void aMachineThatBootsByUefiHasItsVariablesWhereverItGoes() throws Exception {
        try (TestCluster cluster = machine()) {
            cluster.keepFromOthers();
            cluster.holdfast(0, "guest", "set", MACHINE.name(), "machine.firmware=uefi", "machine.memory=256MiB");
            restart(cluster);
            // The first four bytes are its attributes: kept, and seen by system and firmware (efivarfs).
            type(cluster, "printf '\\007\\0\\0\\0kept' > " + VARIABLE);
            expectVariable(cluster);

            restart(cluster);
            expectVariable(cluster);

            String first = cluster.owner();
            cluster.holdfast(0, "guest", "switchover", MACHINE.name());
            cluster.awaitAnsweringElsewhere(first);
            assertThat(cluster.events(RunnerDischarged.class)).anyMatch(event -> event.summary().contains("it migrated live"));
            expectVariable(cluster);

            String second = cluster.owner();
            cluster.holdfast(0, "guest", "set", MACHINE.name(), "machine.agent=false");
            cluster.holdfast(0, "guest", "switchover", MACHINE.name());
            cluster.awaitAnsweringElsewhere(second);
            expectVariable(cluster);

            String third = cluster.owner();
            cluster.awaitReplicated();
            cluster.kill(third);
            cluster.awaitAnsweringElsewhere(third);
            expectVariable(cluster);
        }
    }

    static void restart(TestCluster cluster) {
        long epoch = cluster.epoch();
        cluster.holdfast(0, "guest", "stop", MACHINE.name());
        cluster.holdfast(0, "guest", "start", MACHINE.name());
        cluster.awaitAnsweringAgain(epoch);
    }

    private static void expectVariable(TestCluster cluster) throws IOException {
        assertThat(type(cluster, "echo it is $(tail -c 4 " + VARIABLE + ")")).contains("it is kept");
    }

    /** Types that line where it runs; returns what its serial line says then. */
    static String type(TestCluster cluster, String line) throws IOException {
        return type(MachineSockets.of(cluster.processes().folder().node(cluster.owner()).run(), MACHINE.name()), line);
    }

    private static String type(MachineSockets sockets, String line) throws IOException {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        SerialLine.join(sockets.serial(), new Typing(line + "; echo done-$((40+2))\n", () -> screen.toString().contains("done-42")), screen);
        assertThat(screen.toString()).contains("done-42");
        return screen.toString();
    }

    private static void aPersonReachesIt(MachineSockets sockets) throws IOException {
        assertThat(RunningMachine.find(MACHINE.name())).contains(sockets);
        type(sockets, "echo hello");

        try (ScreenRelay relay = new ScreenRelay(() -> Duplex.ofUnixSocket(sockets.screen()))) {
            Thread.ofVirtual().start(() -> {
                try {
                    relay.serve();
                } catch (IOException closed) {
                    // The test is over.
                }
            });
            try (Socket viewer = new Socket(InetAddress.getLoopbackAddress(), relay.port())) {
                assertThat(new String(viewer.getInputStream().readNBytes(3))).isEqualTo("RFB");
            }
        }
    }

    /** Somebody who types one line, waits for what comes of it, and leaves. */
    private static final class Typing extends InputStream {

        private final byte[] line;
        private final BooleanSupplier answered;
        private int next;

        Typing(String line, BooleanSupplier answered) {
            this.line = line.getBytes();
            this.answered = answered;
        }

        @Override
        public int read() {
            if (next == line.length) {
                Waiting.until(answered, Duration.ofSeconds(30));
                return -1;
            }
            return line[next++];
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            int one = read();
            if (one >= 0) {
                into[offset] = (byte) one;
            }
            return one < 0 ? -1 : 1;
        }
    }
}
