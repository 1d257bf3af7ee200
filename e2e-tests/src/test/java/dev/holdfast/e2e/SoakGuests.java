package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestNetwork;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.MachineSpec.Accelerator;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.health.GuestFindings;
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
import java.io.File;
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

    static final String MIRRORED = "soak";

    /** The disk of infra/ci/vm-image gives itself this address, and serves at that port. */
    private static final String VM_ADDRESS = "10.0.2.15";

    private static final int VM_PORT = 80;
    private static final String PLAIN_ADDRESS = "10.0.2.100";
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration SNAPSHOTS = Duration.ofSeconds(5);
    private static final Duration VM_SNAPSHOTS = Duration.ofSeconds(10);
    private static final Duration BACKUPS = Duration.ofMinutes(1);
    private static final Duration PROOFS = Duration.ofMinutes(10);
    /** Each check reads all rows. */
    private static final int ROWS_PER_SECOND = 5;
    /** A refused insert uses up a number, too. */
    private static final int MOST_ROWS = 10_000_000;

    private static final ProbeTiming SHARES_TWO_CORES = ProbeTiming.builder()
            .set(ProbeTiming::timeout, Duration.ofSeconds(5))
            .set(ProbeTiming::failuresBeforeDown, 5)
            .build();

    private static final RestartPolicy ALWAYS_RESTART = RestartPolicy.builder()
            .set(RestartPolicy::maxRestarts, 100)
            .set(RestartPolicy::maxBackOff, Duration.ofSeconds(1))
            .build();

    private static final DemoGuest PLAIN = new ShopDatabase();

    private final TestCluster cluster;
    private final Operator operator;
    private final Runnable endWitness;
    private final LoadClient mirrored;
    private final LoadClient plain;
    private final BitSet explained = new BitSet();

    SoakGuests(TestCluster cluster) throws Exception {
        this.cluster = cluster;
        this.operator = new Operator(cluster.access(), "tester", "soak", PATIENCE);
        DemoGuest vm = DemoGuest.ofKind("vm").orElseThrow().synchronous().named(MIRRORED);
        this.endWitness = vm.witness(cluster.machines().evidence());
        addVirtualMachine(vm.spec(VM_ADDRESS, cluster.machines().evidence(), VM_SNAPSHOTS));
        addDatabase(PLAIN.spec(PLAIN_ADDRESS, cluster.machines().evidence(), SNAPSHOTS));
        this.mirrored = load("http://" + VM_ADDRESS + ":" + VM_PORT, vm.load(VM_ADDRESS, "soak"));
        LoadSettings ofPlain = PLAIN.load(PLAIN_ADDRESS, "soak");
        this.plain = load(ofPlain.url(), ofPlain);
    }

    private void addVirtualMachine(GuestSpec usual) throws Exception {
        LabMachines lab = ((LabNodes) cluster.machines()).lab();
        String image =
                Command.run(0, Path.of(".."), List.of("infra/ci/vm-image")).strip();
        lab.copy(Path.of(image), "a", "vm.raw");
        lab.run(
                "a",
                "holdfast guest import vm.raw --name %s --bridge br0 --address %s --port %d"
                        .formatted(MIRRORED, VM_ADDRESS, VM_PORT));
        MachineNetwork card =
                MachineNetwork.builder().set(MachineNetwork::bridge, "br0").build();
        MachineSpec machine = usual.machine().toBuilder()
                .set(MachineSpec::network, List.of(card))
                .set(MachineSpec::accelerator, Accelerator.EMULATED)
                .set(MachineSpec::cpu, "max")
                .set(MachineSpec::tpm, true)
                .build();
        GuestSpec spec = usual.toBuilder()
                .set(GuestSpec::machine, machine)
                .set(GuestSpec::port, VM_PORT)
                .set(GuestSpec::restart, ALWAYS_RESTART)
                .build();
        operator.declare(spec.with(GuestSpec::nodes, spec.nodes().with(NodeRules::allowed, List.of("a"))))
                .orFailed();
        await(MIRRORED, "answers where its disk is", GuestFindings::answers);
        // No proofs: its witness would take their QEMU for a second run.
        operator.declare(spec.with(GuestSpec::backup, backups(null))).orFailed();
        // Until then two mirror processes start, which on a slow host leave this client too little of the processors.
        await(MIRRORED, "is mirrored", guest -> guest.completeMirror().isPresent());
    }

    private void addDatabase(GuestSpec usual) {
        operator.declare(usual.toBuilder()
                        .set(GuestSpec::network, new GuestNetwork("br0", 24))
                        .set(
                                GuestSpec::probe,
                                ((ProbeSpec.Sql) usual.probe()).with(ProbeSpec.Sql::timing, SHARES_TWO_CORES))
                        .set(GuestSpec::restart, ALWAYS_RESTART)
                        .set(GuestSpec::backup, backups(PROOFS))
                        .build())
                .orFailed();
    }

    private static BackupPolicy backups(Duration proofs) {
        return new BackupPolicy("vault", BACKUPS, BackupKeep.DEFAULT, proofs, null, null);
    }

    private static LoadClient load(String url, LoadSettings usual) {
        return LoadClient.start(
                new LoadSettings(
                        url,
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
        return await(MIRRORED, "has a mirror", guest -> guest.completeMirror().isPresent());
    }

    GuestState plain() {
        return await(PLAIN.name(), "is known", _ -> true);
    }

    /** Waits until all nodes are back, and both guests have all their copies and take rows. */
    void awaitProtected() {
        await(
                MIRRORED,
                "answers, and has a mirror in sync and two replicas",
                guest -> isReplicated(guest) && isMirrored(guest));
        await(PLAIN.name(), "answers, and has two replicas", SoakGuests::isReplicated);
        new Outages(cluster).awaitPromises();
        for (LoadClient client : List.of(mirrored, plain)) {
            int before = client.rowsAcknowledged();
            cluster.await("rows are acknowledged", PATIENCE, () -> client.rowsAcknowledged() > before + 1);
        }
    }

    private static boolean isMirrored(GuestState guest) {
        return guest.completeMirror().isPresent()
                && guest.openMigration().isEmpty()
                && guest.liveCopies().size() == 1;
    }

    private static boolean isReplicated(GuestState guest) {
        return GuestFindings.answers(guest)
                && guest.outage() == null
                && guest.move() == null
                && LabMachines.VOTERS.stream()
                        .filter(node -> !guest.mayRunOn(node))
                        .map(guest.replicas()::get)
                        .allMatch(copy -> copy != null
                                && copy.epoch() == guest.lastWriter().epoch());
    }

    /**
     * Reads all rows since the start, and returns their figures. Nobody accepts a loss here, so the mirrored guest must have them all.
     * The other may lack only those that a receipt since that time gives up.
     *
     * @param unheard for how long the fault lets a node serve clients while nobody hears it
     */
    String requireRows(Instant since, Duration unheard) throws Exception {
        LoadReport ofMirrored = mirrored.check(PATIENCE);
        LoadReport ofPlain = plain.check(PATIENCE);
        assertThat(ofMirrored.rowsCorrupt() + ofPlain.rowsCorrupt())
                .as("corrupt rows")
                .isZero();
        assertThat(ofMirrored.rowsLost()).as("lost rows of the mirrored guest").isZero();
        BitSet lost = (BitSet) ofPlain.lost().clone();
        lost.andNot(explained);
        if (!lost.isEmpty()) {
            requireStated(lost, since, unheard);
            explained.or(lost);
        }
        return "mirrored %d rows, none lost; plain %d rows, %d lost now, %d in all"
                .formatted(
                        ofMirrored.rowsAcknowledged(),
                        ofPlain.rowsAcknowledged(),
                        lost.cardinality(),
                        ofPlain.rowsLost());
    }

    private void requireStated(BitSet lost, Instant since, Duration unheard) {
        List<Receipt> stated = receipts().stream()
                .filter(receipt -> receipt.guest().equals(PLAIN.name())
                        && receipt.recovered().at().isAfter(since))
                .filter(receipt -> !receipt.loss().isNothing() && receipt.loss().snapshot() != null)
                .toList();
        List<Receipt.Loss> losses = stated.stream().map(Receipt::loss).toList();
        long toNodeClock = NativeCalls.clockNanos(NativeCalls.CLOCK_MONOTONIC_RAW) - System.nanoTime();
        assertThat(Arrays.stream(plain.acknowledgedAt(lost))
                        .mapToObj(at -> Duration.ofNanos(at + toNodeClock))
                        .filter(at -> stated.stream().noneMatch(receipt -> covers(receipt, unheard, at))))
                .as("when lost rows were acknowledged that no receipt gives up: %s", losses)
                .isEmpty();
        losses.forEach(loss -> System.out.println("the receipt states a loss of " + loss.window()));
    }

    private static boolean covers(Receipt receipt, Duration unheard, Duration acknowledgedAt) {
        Receipt.Loss loss = receipt.loss();
        Duration afterSnapshot = acknowledgedAt.minus(loss.snapshot().takenAt());
        if (afterSnapshot.isNegative()) {
            return false;
        }
        if (loss.window() == null) {
            return true;
        }
        Duration afterWindow = afterSnapshot.minus(loss.window());
        return afterWindow.compareTo(unheard) <= 0 && afterWindow.compareTo(receipt.unheardLoss()) <= 0;
    }

    private List<Receipt> receipts() {
        try (TopicTail journal =
                cluster.access().tail(TopicCatalogue.AUDIT_JOURNAL).fromBeginning()) {
            return Receipts.of(new Past(cluster.access().codecs(), journal.valuesToEnd()));
        }
    }

    /** Both guests get one more backup, and the database's passes its proof. No proof has failed. */
    void requireBackups() {
        for (String guest : List.of(MIRRORED, PLAIN.name())) {
            cluster.holdfast(0, "backup", "now", guest, "--wait", "10m");
        }
        cluster.holdfast(0, "backup", "prove", PLAIN.name(), "--wait", "10m");
        assertThat(cluster.events(BackupEvent.ProofFiled.class))
                .noneMatch(filed -> filed.proof().verdict() == Proof.Verdict.FAILED);
    }

    /** Each fault is repaired before the checks, so they would pass even if no guest had ever failed over. */
    void requireFailovers() {
        assertThat(receipts().stream()
                        .filter(receipt -> receipt.kind() == Receipt.Kind.FAILOVER
                                && receipt.from() != null
                                && !receipt.from().node().equals(receipt.to().node()))
                        .map(Receipt::guest))
                .as("guests that have failed over")
                .contains(MIRRORED, PLAIN.name());
    }

    /** Evidence that is no longer written would show no double run either. */
    void requireSingleRuns() throws IOException {
        for (String guest : List.of(MIRRORED, PLAIN.name())) {
            File evidence =
                    cluster.machines().evidence().resolve(guest + ".log").toFile();
            long before = evidence.length();
            cluster.await("the evidence of " + guest + " grows", PATIENCE, () -> evidence.length() > before);
        }
        assertThat(cluster.machines().doubleRuns()).as("double runs").isEmpty();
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
        endWitness.run();
    }
}
