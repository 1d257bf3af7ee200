package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.setup.local.Blueprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A machine under load migrates live after its drives have changed, and a move that would restart it says so first. */
@Tag("release")
class AnnouncedMovesIT {

    static {
        // Where the recipe of its disk is.
        System.setProperty(
                "holdfast.home", Path.of("..").toAbsolutePath().normalize().toString());
    }

    private static final DemoGuest MACHINE = DemoGuest.ofKind("vm").orElseThrow();
    private static final String NAME = MACHINE.name();
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private TestCluster cluster;

    @Test
    void aMoveNeverRestartsAMachineBySurprise() throws Exception {
        assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        try (TestCluster own = TestCluster.withoutGuests(NAME, Blueprint.of(3, "default"))) {
            cluster = own;
            cluster.keepFromOthers();
            addWithDisc();

            assertThat(cluster.holdfast(0, "guest", "disc", NAME, "--eject")).contains("ejected");
            assertThat(cluster.holdfast(0, "guest", "add-disk", NAME, "more.raw", "8MiB"))
                    .contains("more.raw is added");
            cluster.holdfast(0, "guest", "set", NAME, "machine.disks.2.size=16MiB");
            awaitDoctor("migrates live to b, c");
            assertThat(cluster.holdfast(0, "guest", "switchover", NAME, "--to", "b", "--wait"))
                    .doesNotContain("would restart");
            assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
            assertThat(cluster.load().check(PATIENCE).rowsLost()).isZero();

            cluster.holdfast(0, "guest", "set", NAME, "machine.cpus=2");
            awaitDoctor("restarts in a move to a, c: its devices have changed");
            assertThat(cluster.holdfast(1, "guest", "switchover", NAME, "--live"))
                    .contains("would restart: its devices have changed");
            assertThat(cluster.owner()).isEqualTo("b");
            assertThat(cluster.holdfast(0, "node", "maintenance", "on", "b"))
                    .contains("Guest " + NAME + " would restart");
            cluster.awaitAnsweringElsewhere("b");
            cluster.proveSafety();
        }
    }

    private void addWithDisc() throws IOException {
        MACHINE.prepare(cluster.processes());
        Path disc = Files.write(Files.createTempFile("holdfast", ".iso"), new byte[2048]);
        disc.toFile().deleteOnExit();
        Files.setPosixFilePermissions(disc, PosixFilePermissions.fromString("rw-r--r--"));
        GuestSpec spec = MACHINE.spec(
                cluster.machines().guestAddress(), cluster.machines().evidence(), Duration.ofSeconds(5));
        List<MachineDisk> disks = List.of(
                spec.machine().disks().getFirst(),
                new MachineDisk(disc.toString(), MachineDisk.Bus.SCSI, MachineDisk.Kind.CDROM, null, null, null));
        new Operator(cluster.access(), "tester", "end-to-end test", PATIENCE)
                .declare(spec.with(GuestSpec::machine, spec.machine().with(MachineSpec::disks, disks)))
                .orFailed();
        cluster.awaitAnswering();
        cluster.beginLoad(MACHINE.load(cluster.machines().guestAddress(), "run"));
        cluster.await(
                "it has its replicas",
                PATIENCE,
                () -> cluster.guest()
                        .filter(guest -> guest.replicas().size() >= 2)
                        .isPresent());
    }

    private void awaitDoctor(String text) {
        cluster.await(
                text,
                PATIENCE,
                () -> cluster.holdfast("doctor", "--all")
                        .text()
                        .replaceAll("\\s+", " ")
                        .contains(text));
    }
}
