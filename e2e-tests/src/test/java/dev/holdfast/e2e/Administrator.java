package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.e2e.LedgerGuest.Kind;
import dev.holdfast.e2e.TestCluster.Said;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Takes steps on a real cluster with three {@link LedgerGuest}s, and judges it after each by these rules:
 *
 * <ol>
 *   <li>What a command reported as done is true afterwards.
 *   <li>A command that fails has changed nothing.
 *   <li>No acknowledged row is lost, unless a command asked for that, or the log states the loss of a host that lost its power.
 *   <li>Each guest that should run comes to answer, without a person.
 *   <li>Each backup that was reported as made can be proven and restored.
 *   <li>A VM keeps its uuid, each card its address and slot, and each disk its serial number.
 * </ol>
 */
@NullMarked
final class Administrator {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** One act of a step, begun after a delay. The seed chooses its details. */
    record Part(AdminAct act, Kind guest, Duration delay, long seed) {}

    final AdminHosts hosts;
    final AdminFacts facts;

    private final TestCluster cluster;
    private final Path target;
    private final Map<Kind, Ledger> ledgers = new EnumMap<>(Kind.class);
    private final AtomicInteger numbers = new AtomicInteger();
    private final AtomicInteger commands = new AtomicInteger();
    private final AtomicInteger failedCommands = new AtomicInteger();

    /** Adds the guests to a cluster that has none. */
    Administrator(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        this.hosts = new AdminHosts(this, cluster);
        this.target = TestTarget.create().writeFile(cluster.folder().resolve("vault.yaml"));
        setBackupTarget();
        for (Kind kind : Kind.values()) {
            Ledger ledger = new Ledger(new LedgerGuest(cluster, kind));
            ledgers.put(kind, ledger);
            add(ledger, kind.name().toLowerCase(Locale.ROOT));
        }
        this.facts = new AdminFacts(List.copyOf(ledgers.values()));
        checkGuests();
    }

    int commands() {
        return commands.get();
    }

    int failedCommands() {
        return failedCommands.get();
    }

    int nextNumber() {
        return numbers.incrementAndGet();
    }

    Ledger ledger(Kind kind) {
        return Optional.ofNullable(ledgers.get(kind)).orElseThrow();
    }

    Optional<GuestState> guest(String name) {
        return cluster.state().map(state -> state.guests().get(name));
    }

    Said run(String... command) {
        Said said = cluster.holdfast(command);
        commands.incrementAndGet();
        failedCommands.addAndGet(said.code() == ExitCode.OK ? 0 : 1);
        return said;
    }

    /** For a command that has no reason to fail. */
    String require(String... command) {
        Said said = run(command);
        assertThat(said.code()).as("%s: %s", List.of(command), said.text()).isZero();
        return said.text();
    }

    void await(String what, BooleanSupplier condition) {
        cluster.await(what, TIMEOUT, condition);
    }

    void setBackupTarget() {
        cluster.holdfast(ExitCode.OK, "backup", "target", "set", target.toString(), "--force");
    }

    void add(Ledger ledger, String name) throws IOException {
        require("guest", "add", ledger.guest.file(name).toString());
        ledger.clear();
        await(
                name + " has replicas",
                () -> guest(name).filter(guest -> guest.replicas().size() == 2).isPresent());
    }

    void remove(String name) {
        require("guest", "remove", name, "--delete-data", "--yes");
        await(name + " is gone", () -> guest(name).isEmpty());
    }

    void prove(String name, String backup) {
        await(
                "no backup is asked for",
                () -> guest(name)
                        .filter(guest -> guest.backupsOrNone().request() == null)
                        .isPresent());
        Said said = run("backup", "prove", name, "--backup", backup);
        assertThat(said.code())
                .as("rule 5: backup %s of %s is proven: %s", backup, name, said.text())
                .isZero();
    }

    /** Does the acts at the same time, waits until the cluster has settled, and judges it. */
    void take(List<Part> step) throws IOException, InterruptedException {
        System.out.println("administrator: " + step);
        long firstEpoch = cluster.state().orElseThrow().epochs() + 1;
        boolean mustBackUp = step.stream().anyMatch(part -> part.act() == AdminAct.BACKUP)
                && step.stream().noneMatch(part -> part.act() == AdminAct.STOP || part.act() == AdminAct.PULL_THE_PLUG);
        int givenUp = mustBackUp
                ? cluster.events(BackupEvent.BackupRequestGivenUp.class).size()
                : 0;
        step.stream().map(Part::guest).distinct().forEach(kind -> ledger(kind).tryRow());

        runAtOnce(step);
        boolean hasLostAHost = hosts.plugIn();
        await(
                "rule 4: each guest runs or has stopped",
                () -> ledgers.values().stream()
                        .allMatch(ledger -> ledger.guest
                                .state()
                                .filter(AdminCommands::isSettled)
                                .isPresent()));

        if (hasLostAHost) {
            excuseStatedLosses(firstEpoch);
        }
        if (mustBackUp) {
            assertThat(cluster.events(BackupEvent.BackupRequestGivenUp.class))
                    .as("rule 1: accepted backups that were given up")
                    .hasSize(givenUp);
        }
        facts.check();
        checkGuests();
    }

    private void runAtOnce(List<Part> step) throws InterruptedException {
        List<Future<?>> running = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Part part : step) {
                AdminCommands act = new AdminCommands(this, ledger(part.guest()), new Random(part.seed()));
                running.add(threads.submit(() -> {
                    Waiting.pause(part.delay());
                    act.run(part.act());
                    return part;
                }));
            }
            for (Future<?> act : running) {
                act.get();
            }
        } catch (ExecutionException failed) {
            throw new AssertionError(failed.getMessage(), failed);
        }
    }

    /** A snapshot or a backup that was asked for meanwhile may hold the older state too. */
    private void excuseStatedLosses(long firstEpoch) {
        List<String> losers = Stream.concat(
                        cluster.events(GuestEvent.PromotionCompleted.class).stream()
                                .filter(done -> done.epoch() >= firstEpoch && !Duration.ZERO.equals(done.dataLoss()))
                                .map(GuestEvent::guest),
                        cluster.events(VolumeEvent.VolumeReinstated.class).stream()
                                .filter(back -> back.epoch() >= firstEpoch)
                                .map(GuestEvent::guest))
                .toList();
        for (Ledger ledger : ledgers.values()) {
            if (losers.contains(ledger.guest.state().orElseThrow().name())) {
                ledger.allowLoss();
            }
        }
    }

    private void checkGuests() throws IOException {
        for (Ledger ledger : ledgers.values()) {
            if (ledger.guest.state().orElseThrow().isWanted()) {
                await(
                        "rule 4: " + ledger.guest.kind + " answers",
                        () -> ledger.guest.state().filter(ledger::check).isPresent());
                if (ledger.guest.isMachine()) {
                    ledger.identity().check(ledger.guest, ledger.guest.state().orElseThrow());
                }
            }
        }
        ledgers.values().forEach(Ledger::endStep);
    }

    /** Starts each guest, so that its rows are counted, and proves the backups. */
    void finish() throws IOException, InterruptedException {
        take(Stream.of(Kind.values())
                .map(kind -> new Part(AdminAct.START, kind, Duration.ZERO, 0))
                .toList());
        for (Ledger ledger : ledgers.values()) {
            String name = ledger.guest.state().orElseThrow().name();
            ledger.backups.keySet().forEach(backup -> prove(name, backup));
        }
        cluster.proveSafety();
    }
}
