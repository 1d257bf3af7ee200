package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.agent.RunningGuests;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.GuestReport.GuestAlive;
import dev.holdfast.core.message.GuestReport.GuestHealth;
import dev.holdfast.core.message.GuestReport.GuestStarted;
import dev.holdfast.core.message.GuestReport.StartFailed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A worker with real floor files. Each step waits until the worker's thread has done it. */
@Timeout(120)
abstract class WorkerFixture {

    static final Incarnation NOW = new Incarnation(2, 1);
    static final long EPOCH = 7;

    @TempDir
    Path folder;

    final MemoryProcesses processes = new MemoryProcesses();
    /** All but those of the probe, which come at any time. */
    final List<GuestReport> reports = new ArrayList<>();

    final CompletableFuture<GuestHealth> answers = new CompletableFuture<>();
    /** The first sign of life; null if it came before the guest was said to answer. */
    final CompletableFuture<GuestAlive> aliveAfterHealth = new CompletableFuture<>();
    /** Tasks that wait for the end of a pause. */
    final List<Runnable> paused = new ArrayList<>();

    /** Every report, also those of the probe and of the volume's watch. */
    final BlockingQueue<GuestReport> allReports = new LinkedBlockingQueue<>();

    /** The guest as the log shows it. */
    volatile Optional<GuestState> known = Optional.empty();

    ServerSocket service;
    RunningGuests running;
    private ExecutorService thread;
    GuestWorker worker;
    boolean armed = true;

    @BeforeEach
    void begin() throws IOException {
        service = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        Files.createDirectory(folder.resolve("live"));
        newWorker(Map.of());
    }

    @AfterEach
    void close() throws IOException {
        worker.close();
        service.close();
    }

    private void newWorker(Map<String, Long> alive) {
        NodeFacts node = new NodeFacts(
                "a",
                NOW,
                folder,
                new PromotedVolumes(EPOCH, null, folder.resolve("live")),
                folder,
                "machine",
                folder.resolve("logs"),
                start -> new Placeholders(
                        "db", "/", "127.0.0.1", service.getLocalPort(), "a", start.epoch(), "java", "lib", null),
                guest -> known,
                List::of,
                () -> armed);
        running = new RunningGuests(alive, all -> {});
        thread = Executors.newSingleThreadExecutor();
        worker = new GuestWorker(
                "db",
                node,
                processes,
                new FloorFile(folder),
                running,
                this::take,
                () -> Duration.ZERO,
                thread,
                paused::add);
    }

    private void take(GuestReport report) {
        if (report instanceof GuestAlive sign) {
            aliveAfterHealth.complete(answers.isDone() ? sign : null);
        } else if (!(report instanceof GuestHealth health)) {
            reports.add(report);
        } else if (health.answering()) {
            answers.complete(health);
        }
        allReports.add(report);
    }

    /** A new process of the service knows only the floor files and the guard's table. */
    void restartRecovery() {
        worker.close();
        newWorker(
                processes.alive.isEmpty()
                        ? Map.of()
                        : Map.of("db", processes.alive.getFirst().epoch()));
    }

    void givenARunningGuest() {
        start(EPOCH);
        only(GuestStarted.class);
        reports.clear();
    }

    void start(long epoch) {
        worker.onStart(new StartGuest("db", epoch, "a", NOW, true, spec(VolumeKind.ANY)));
        awaitWorker();
    }

    void stop(long epoch) {
        worker.onStop(stopOrder(epoch));
        awaitWorker();
    }

    void exit(long epoch) {
        worker.onExit(epoch, new Exit(1, 0));
        awaitWorker();
    }

    void awaitWorker() {
        inWorker(() -> {});
    }

    void inWorker(Runnable task) {
        CompletableFuture.runAsync(task, thread).join();
    }

    <T extends GuestReport> T next(Class<T> type) throws InterruptedException {
        GuestReport report = allReports.poll(20, TimeUnit.SECONDS);
        assertThat(report).isInstanceOf(type);
        return type.cast(report);
    }

    long floor() {
        try {
            return new FloorFile(folder).of("db");
        } catch (IOException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    void assertRefused(String reason) {
        assertThat(processes.startedEpochs).isEmpty();
        assertThat(running.now()).isEmpty();
        assertThat(only(StartFailed.class).refused()).isTrue();
        assertThat(only(StartFailed.class).reason()).contains(reason);
    }

    <T extends GuestReport> T only(Class<T> type) {
        assertThat(reports).hasExactlyElementsOfTypes(type);
        return type.cast(reports.getFirst());
    }

    static StopGuest stopOrder(long epoch) {
        return new StopGuest("db", epoch, "a", NOW, false, "asked");
    }

    GuestSpec spec(VolumeKind volume) {
        return GuestSpec.builder()
                .set(GuestSpec::name, "db")
                .set(GuestSpec::command, List.of("/bin/db"))
                .set(GuestSpec::volume, volume)
                .set(GuestSpec::port, service.getLocalPort())
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .build();
    }
}
