package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.e2e.Administrator.Part;
import dev.holdfast.e2e.LedgerGuest.Kind;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Everyday acts that are known to lose data in cluster managers, under the judge of the random administrator. */
@NullMarked
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EverydayActsIT {

    private final TestCluster cluster = RandomAdministratorIT.cluster(Optional.empty());
    private final Administrator admin = new Administrator(cluster);

    EverydayActsIT() throws IOException {}

    @AfterAll
    void theLogReplays() {
        try (cluster) {
            cluster.proveSafety();
        }
    }

    @Test
    void theLastWritesOfAStoppedGuestOutliveTheReplacementOfItsHost() throws Exception {
        take(Kind.PROGRAM, AdminAct.STOP, AdminAct.REPLACE_HOST, AdminAct.START);
    }

    @Test
    void ofChangesAndAStopAtOnceNoneIsLost() throws Exception {
        Stream<Part> changes = LongStream.range(0, 4)
                .mapToObj(seed -> new Part(AdminAct.SET, Kind.PROGRAM, Duration.ZERO, seed << 12));
        admin.take(Stream.concat(changes, Stream.of(part(AdminAct.STOP, Kind.PROGRAM)))
                .toList());
        take(Kind.PROGRAM, AdminAct.START);
    }

    @Test
    @Tag("release")
    void aBackupOfAVmWhoseNewDiskWaitsIsProven() throws Exception {
        take(Kind.MIRRORED, AdminAct.ADD_DISK, AdminAct.BACKUP, AdminAct.PROVE);
    }

    @Test
    @Tag("release")
    void aNewGuestDoesNotGetTheBackupOfARemovedOneUnasked() throws Exception {
        take(Kind.PROGRAM, AdminAct.BACKUP);
        admin.remove("program");
        Path file = admin.ledger(Kind.PROGRAM).guest.file("program");
        Files.writeString(file, Files.readString(file).replace("backup: {to: vault}", ""));
        admin.require("guest", "add", file.toString());
        admin.ledger(Kind.PROGRAM).clear();
        admin.facts.forget();
        take(Kind.PROGRAM, AdminAct.START);

        assertThat(cluster.holdfast(ExitCode.FAILED, "backup", "restore", "program", "--replace", "--why", "test"))
                .contains("is of an earlier guest program", "no such backup of its own");
        admin.require("guest", "set", "program", "backup.to=vault");
    }

    @Test
    @Tag("release")
    void theSecondCardKeepsItsAddressAndSlotWithoutTheFirst() throws Exception {
        take(
                Kind.PLAIN,
                AdminAct.CHANGE_CARDS,
                AdminAct.STOP,
                AdminAct.START,
                AdminAct.CHANGE_CARDS,
                AdminAct.STOP,
                AdminAct.START);
    }

    @Test
    @Tag("release")
    void aDiskThatWasTakenOutIsShownAndComesBackOrIsDeletedOnlyOnPurpose() throws Exception {
        take(Kind.PLAIN, AdminAct.ADD_DISK, AdminAct.STOP, AdminAct.START);
        String file = state(Kind.PLAIN).spec().machine().disks().get(2).file();
        take(Kind.PLAIN, AdminAct.REMOVE_DISK);
        admin.await("it is unused", () -> state(Kind.PLAIN).unusedDisks().containsKey(file));

        assertThat(admin.require("guest", "show", "plain")).contains("Unused disk: " + file + ", 2MiB");
        assertThat(cluster.holdfast(ExitCode.FAILED, "guest", "add-disk", "plain", file, "16MiB"))
                .contains("has an unused disk");
        assertThat(cluster.holdfast(ExitCode.FAILED, "guest", "delete-disk", "plain", file, "--yes"))
                .contains("still in the running machine");
        admin.await("it is still unused", () -> state(Kind.PLAIN).unusedDisks().containsKey(file));
        take(Kind.PLAIN, AdminAct.ATTACH_DISK);
        assertThat(state(Kind.PLAIN).spec().machine().disks())
                .extracting(MachineDisk::file)
                .contains(file);

        take(Kind.PLAIN, AdminAct.REMOVE_DISK, AdminAct.STOP, AdminAct.START, AdminAct.DELETE_DISK);
        assertThat(live(Kind.PLAIN).resolve(file)).doesNotExist();
        admin.require("guest", "add-disk", "plain", file, "1MiB");
        admin.facts.forget();
        take(Kind.PLAIN, AdminAct.STOP, AdminAct.START);
        assertThat(live(Kind.PLAIN).resolve(file)).hasSize(1 << 20);
        take(Kind.PLAIN, AdminAct.REMOVE_DISK, AdminAct.STOP, AdminAct.START, AdminAct.DELETE_DISK);
    }

    @Test
    @Tag("release")
    void aBackupThatIsAskedForInALiveMigrationFollowsTheGuest() throws Exception {
        take(Kind.PLAIN, AdminAct.STOP, AdminAct.START);
        admin.require("guest", "switchover", "plain", "--live", "--bandwidth", "1MiB");

        take(Kind.PLAIN, AdminAct.BACKUP);

        assertThat(admin.ledger(Kind.PLAIN).backups).isNotEmpty();
    }

    @Test
    @Tag("release")
    void aCloneOfAMirroredVmWantsNoMirror() throws Exception {
        take(Kind.MIRRORED, AdminAct.SNAPSHOT, AdminAct.CLONE);

        assertThat(cluster.events(GuestEvent.GuestDeclared.class))
                .anyMatch(declared -> declared.guest().startsWith("copy-"));
    }

    @Test
    @Tag("release")
    void aVmWhoseDiskBeginsLikeAnImageStartsMovesAndIsProven() throws Exception {
        try (RandomAccessFile disk =
                new RandomAccessFile(live(Kind.PLAIN).resolve("ledger.raw").toFile(), "rw")) {
            take(Kind.PLAIN, AdminAct.STOP);
            disk.write(new byte[] {'Q', 'F', 'I', (byte) 0xfb, 0, 0, 0, 3});
        }

        take(Kind.PLAIN, AdminAct.START, AdminAct.SWITCHOVER, AdminAct.BACKUP, AdminAct.PROVE);
    }

    private void take(Kind guest, AdminAct... acts) throws IOException, InterruptedException {
        for (AdminAct act : acts) {
            admin.take(List.of(part(act, guest)));
        }
    }

    private static Part part(AdminAct act, Kind guest) {
        return new Part(act, guest, Duration.ZERO, 0);
    }

    private GuestState state(Kind guest) {
        return admin.ledger(guest).guest.state().orElseThrow();
    }

    private Path live(Kind guest) {
        GuestState state = state(guest);
        return cluster.processes()
                .folder()
                .node(state.lastWriter().node())
                .volumes()
                .resolve(state.spec().storageName() + "/live");
    }
}
