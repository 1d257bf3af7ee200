package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.guest.ShopDatabase;
import dev.holdfast.lab.load.LoadClient;
import dev.holdfast.lab.load.LoadListener;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.lab.load.LoadSettings;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.read.TopicTail;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/** A mirrored virtual machine and a database with replicas. Both take rows all the time, and are backed up every minute. */
final class SoakGuests implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration SNAPSHOTS = Duration.ofSeconds(5);
    private static final Duration BACKUPS = Duration.ofMinutes(1);
    private static final Duration PROOFS = Duration.ofMinutes(10);
    /** Each check reads all rows. */
    private static final int ROWS_PER_SECOND = 5;
    /** A refused insert uses up a number, too. */
    private static final int MOST_ROWS = 10_000_000;

    private static final DemoGuest PLAIN = new ShopDatabase();

    private final MachineUnderLoad machine;
    private final TestCluster cluster;
    private final LoadClient mirrored;
    private final LoadClient plain;
    private final BitSet explained = new BitSet();

    SoakGuests(MachineUnderLoad machine) throws IOException {
        this.machine = machine;
        this.cluster = machine.cluster();
        cluster.keepFromOthers();
        cluster.load().close();
        String address = cluster.machines().config().net() + ".100.2";
        declare(address);
        this.mirrored = load(DemoGuest.installed("vm").load(cluster.machines().guestAddress(), "soak"));
        this.plain = load(PLAIN.load(address, "soak"));
    }

    private void declare(String address) throws IOException {
        Path target = TestTarget.create().writeFile(cluster.folder().resolve("vault.yaml"));
        cluster.holdfast(0, "backup", "target", "set", target.toString(), "--force");
        Operator operator = new Operator(cluster.access(), "tester", "soak", PATIENCE);
        GuestSpec vm = machine.guest().spec();
        // No proofs: its witness would take their QEMU for a second run.
        operator.declare(vm.with(GuestSpec::backup, backups(null))).orFailed();
        operator.declare(PLAIN.spec(address, cluster.machines().evidence(), SNAPSHOTS)
                        .with(GuestSpec::restart, vm.restart())
                        .with(GuestSpec::backup, backups(PROOFS)))
                .orFailed();
    }

    private static BackupPolicy backups(Duration proofs) {
        return new BackupPolicy("vault", BACKUPS, BackupKeep.DEFAULT, proofs, null, null);
    }

    private static LoadClient load(LoadSettings usual) {
        return LoadClient.start(
                new LoadSettings(
                        usual.url(),
                        usual.user(),
                        usual.password(),
                        usual.run(),
                        2,
                        ROWS_PER_SECOND,
                        usual.answerTimeout(),
                        usual.lostAfter(),
                        MOST_ROWS),
                LoadListener.NONE);
    }

    GuestState mirrored() {
        return await(machine.name(), "is known", _ -> true);
    }

    GuestState plain() {
        return await(PLAIN.name(), "is known", _ -> true);
    }

    /** Waits until all nodes are back, and both guests have all their copies and take rows. */
    void awaitProtected() {
        machine.awaitProtected();
        await(PLAIN.name(), "answers, and has two replicas", SoakGuests::isReplicated);
        new Outages(cluster).awaitPromises();
        for (LoadClient client : List.of(mirrored, plain)) {
            int before = client.rowsAcknowledged();
            cluster.await("rows are acknowledged", PATIENCE, () -> client.rowsAcknowledged() > before + 1);
        }
    }

    private static boolean isReplicated(GuestState guest) {
        return GuestFindings.answers(guest)
                && guest.outage() == null
                && guest.move() == null
                && MachineUnderLoad.NODES.stream()
                        .filter(node -> !guest.mayRunOn(node))
                        .map(guest.replicas()::get)
                        .allMatch(copy -> copy != null
                                && copy.epoch() == guest.lastWriter().epoch());
    }

    /**
     * Reads all rows since the start, and returns their figures. Nobody accepts a loss here, so the mirrored guest must have them all.
     * The other may lack only those that a receipt since that time gives up.
     */
    String requireRows(Instant since) throws Exception {
        LoadReport ofMirrored = mirrored.check(PATIENCE);
        LoadReport ofPlain = plain.check(PATIENCE);
        assertThat(ofMirrored.rowsCorrupt() + ofPlain.rowsCorrupt())
                .as("corrupt rows")
                .isZero();
        assertThat(ofMirrored.rowsLost()).as("lost rows of the mirrored guest").isZero();
        BitSet lost = (BitSet) ofPlain.lost().clone();
        lost.andNot(explained);
        if (!lost.isEmpty()) {
            requireStated(lost, since);
            explained.or(lost);
        }
        return "mirrored %d rows, none lost; plain %d rows, %d lost now, %d in all"
                .formatted(
                        ofMirrored.rowsAcknowledged(),
                        ofPlain.rowsAcknowledged(),
                        lost.cardinality(),
                        ofPlain.rowsLost());
    }

    private void requireStated(BitSet lost, Instant since) {
        List<Receipt.Loss> stated = receipts().stream()
                .filter(receipt -> receipt.guest().equals(PLAIN.name())
                        && receipt.recovered().at().isAfter(since))
                .map(Receipt::loss)
                .filter(loss -> !loss.isNothing() && loss.snapshot() != null)
                .toList();
        long toNodeClock = NativeCalls.clockNanos(NativeCalls.CLOCK_MONOTONIC_RAW) - System.nanoTime();
        assertThat(Arrays.stream(plain.acknowledgedAt(lost))
                        .mapToObj(at -> Duration.ofNanos(at + toNodeClock))
                        .filter(at -> stated.stream().noneMatch(loss -> covers(loss, at))))
                .as("when lost rows were acknowledged that no receipt gives up: %s", stated)
                .isEmpty();
        stated.forEach(loss -> System.out.println("the receipt states a loss of " + loss.window()));
    }

    /** The window ends where the outage begins. A node that is cut off serves this client until its lease has run out. */
    private static boolean covers(Receipt.Loss loss, Duration acknowledgedAt) {
        Duration afterSnapshot = acknowledgedAt.minus(loss.snapshot().takenAt());
        return !afterSnapshot.isNegative()
                && (loss.window() == null
                        || afterSnapshot.compareTo(loss.window().plus(Timing.FAST.leaseAndWd())) <= 0);
    }

    private List<Receipt> receipts() {
        try (TopicTail journal =
                cluster.access().tail(TopicCatalogue.AUDIT_JOURNAL).fromBeginning()) {
            return Receipts.of(new Past(cluster.access().codecs(), journal.valuesToEnd()));
        }
    }

    /** Both guests get one more backup, and a backup of the database has passed its proof. */
    void requireBackups() {
        for (GuestState before : List.of(mirrored(), plain())) {
            await(
                    before.name(),
                    "has a new backup",
                    now -> !now.backupsOrNone()
                            .newest()
                            .equals(before.backupsOrNone().newest()));
        }
        await(PLAIN.name(), "has a proven backup", now -> now.backupsOrNone().proven() != null);
    }

    private GuestState await(String guest, String what, Predicate<GuestState> condition) {
        GuestState[] found = {null};
        cluster.await(guest + " " + what, PATIENCE, () -> {
            found[0] = cluster.state()
                    .map(state -> state.guests().get(guest))
                    .filter(condition)
                    .orElse(null);
            return found[0] != null;
        });
        return found[0];
    }

    @Override
    public void close() {
        mirrored.close();
        plain.close();
    }
}
