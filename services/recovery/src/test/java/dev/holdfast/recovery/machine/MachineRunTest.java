package dev.holdfast.recovery.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.probe.ProbeNews;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.qemu.command.Disks;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.qemu.monitor.GuestAgent;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.QemuMessage;
import dev.holdfast.recovery.probe.NodeSigns;
import dev.holdfast.recovery.probe.PresentProbe;
import dev.holdfast.recovery.probe.ProbeLoop;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A small real machine, emulated. */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
class MachineRunTest {

    private static final String ADDRESS = "127.0.0.1";
    private static final Duration BOOTS_WITHIN = Duration.ofMinutes(2);

    private static Path image;

    @TempDir
    private Path node;

    private MachineSockets sockets;
    private int port;
    private Process qemu;
    private MachineRun run;
    private PauseLog pauses;
    private volatile String statusBeforeEnd;
    private final BlockingQueue<ProbeNews> news = new LinkedBlockingQueue<>();

    @BeforeAll
    static void makeImage() throws IOException, InterruptedException {
        image = image();
    }

    /** The disk of a small machine; whoever asks is skipped where there is none. */
    static Path image(String... options) throws IOException, InterruptedException {
        Assumptions.assumeTrue(QemuProgram.find().isPresent(),
                "QEMU is not installed; infra/ci/prepare installs it (apt-get install qemu-system-x86)");
        Process making = new ProcessBuilder(Stream.concat(Stream.of("../../infra/ci/vm-image"), Stream.of(options)).toList())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String made = new String(making.getInputStream().readAllBytes()).strip();
        Assumptions.assumeTrue(making.waitFor() == 0, "infra/ci/vm-image made no machine; what it said is above");
        return Path.of(made.lines().toList().getLast());
    }

    @BeforeEach
    void switchOn() throws IOException, InterruptedException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(ADDRESS))) {
            port = free.getLocalPort();
        }
        Path volume = Files.createDirectories(node.resolve("volumes/shop/live"));
        assertThat(new ProcessBuilder("cp", "--sparse=always", image.toString(), volume.resolve("system.raw").toString())
                .start().waitFor()).isZero();
        sockets = MachineSockets.of(node.resolve("run"), "shop");
        MachineProgram program = MachineProgram.of(spec(), volume, ADDRESS, sockets, "test");
        qemu = new ProcessBuilder(program.command()).redirectErrorStream(true)
                .redirectOutput(node.resolve("qemu.log").toFile()).start();
        run = new MachineRun("shop", sockets, false, this::noteStatus);
        pauses = new PauseLog(node, "shop", 1);
    }

    @AfterEach
    void end() {
        if (qemu != null) {
            run.close();
            qemu.destroyForcibly().onExit().join();
        }
    }

    @Test
    void itIsFrozenAndThawedByItsAgentAndEndsByItsPowerButton() throws Exception {
        awaitAnswer();
        GuestAgent agent = new GuestAgent(sockets);
        agent.freeze(Duration.ofSeconds(30));
        // As by a service that ended before it could thaw.
        agent.freeze(Duration.ofSeconds(30));
        agent.thaw(Duration.ofSeconds(30));
        assertThat(ask("add?row")).isEqualTo("kept row");
        assertThatThrownBy(() -> new Disks(node.resolve("volumes/shop/live")).prepare(spec().machine()))
                .hasMessageContaining("another QEMU has");

        assertThat(run.end(Duration.ofMinutes(1), this::kill).isGiven()).isTrue();

        assertThat(run.ending(null)).startsWith("it shut down cleanly within");
    }

    @Test
    @Timeout(300)
    void afterALongPauseItsAgentSetsItsClock() throws Exception {
        awaitAnswer();
        try (MonitorDialog monitor = new MonitorDialog(sockets.people(), BOOTS_WITHIN);
                SocketChannel serial = SocketChannel.open(UnixDomainSocketAddress.of(sockets.serial()))) {
            // The agent sets no time without it.
            serial.write(StandardCharsets.UTF_8.encode("mkdir -p /sbin; ln -s /bin/busybox /sbin/hwclock; echo linked-$?\n"));
            assertThat(new BufferedReader(Channels.newReader(serial, StandardCharsets.UTF_8)).lines().anyMatch(line -> line.endsWith("linked-0")))
                    .isTrue();
            monitor.ask("stop", "{}");
            Thread.sleep(Duration.ofSeconds(7));
            monitor.ask("cont", "{}");
        }
        assertThat(secondsBehind()).isGreaterThan(5);

        for (int looks = 0; looks < 60 && secondsBehind() > 2; looks++) {
            Thread.sleep(500);
        }
        assertThat(secondsBehind()).isLessThanOrEqualTo(2);
    }

    @Test
    void itsAgentNamesItsAddresses() throws Exception {
        awaitAnswer();

        assertThat(new GuestAgent(sockets).addresses(BOOTS_WITHIN)).contains("127.0.0.1", "10.0.2.15");
    }

    private long secondsBehind() throws IOException {
        try (SocketChannel agent = SocketChannel.open(UnixDomainSocketAddress.of(sockets.agent()))) {
            Instant asked = Instant.now();
            agent.write(StandardCharsets.UTF_8.encode("{\"execute\":\"guest-get-time\"}\n"));
            String answer = new BufferedReader(Channels.newReader(agent, StandardCharsets.UTF_8)).readLine();
            return asked.getEpochSecond() - new QemuMessage(answer).number("return").orElseThrow() / 1_000_000_000;
        }
    }

    @Test
    void oneThatStillBootsIsStoppedInOrderOnceItHearsItsPowerButton() {
        run.end(BOOTS_WITHIN, this::kill);

        assertThat(run.ending(null)).startsWith("it shut down cleanly within");
    }

    @Test
    void oneThatIgnoresItsPowerButtonIsCutOff() throws Exception {
        awaitAnswer();
        ask("do?deaf");

        run.end(Duration.ofSeconds(2), this::kill);

        assertThat(run.ending(null))
                .isEqualTo("it did not shut down within 2 s of the power button, and its power was cut");
        assertThat(statusBeforeEnd).isEqualTo("paused");
    }

    @Test
    void oneWhoseWritesFailIsCutOffWithoutItsGrace() {
        run.writesFail(true);

        run.end(BOOTS_WITHIN, this::kill);

        assertThat(run.ending(null)).isEqualTo("its power was cut at once, because its volume is damaged");
        assertThat(statusBeforeEnd).isNull();
    }

    private void noteStatus() {
        try (MonitorDialog monitor = new MonitorDialog(sockets.copies(), BOOTS_WITHIN)) {
            statusBeforeEnd = monitor.ask("query-status", "{}").text("status").orElseThrow();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    @Tag("release")
    void aCrashInsideIsToldFromAShutdownAndARebootIsNeither() throws Exception {
        try (ProbeLoop _ = probing(BOOTS_WITHIN)) {
            assertThat(next()).isInstanceOf(ProbeNews.Answers.class);
            ask("do?reboot");
            // Its server may be gone before the reset.
            ProbeNews first = next();
            assertThat(first instanceof ProbeNews.Works ? next() : first).isInstanceOf(ProbeNews.Reboots.class);
            assertThat(next()).isInstanceOf(ProbeNews.Answers.class);
        }
        assertThat(run.resets()).isOne();

        ask("do?panic");

        assertThat(qemu.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(run.ending(Exit.ofShellStatus(qemu.exitValue())))
                .isEqualTo("its operating system crashed (kernel panic) (QEMU: exit code 0)");
        assertThat(run.hasShutDown(Exit.ofShellStatus(qemu.exitValue()))).isFalse();
    }

    @Test
    void aSilentMachineHasTimeWhileItWritesAndNotForWhatOurFreezesWrite() throws Exception {
        awaitAnswer();
        try (ProbeLoop _ = probing(Duration.ofSeconds(4));
                SocketChannel serial = SocketChannel.open(UnixDomainSocketAddress.of(sockets.serial()))) {
            assertThat(next()).isInstanceOf(ProbeNews.Answers.class);

            serial.write(StandardCharsets.UTF_8.encode("killall httpd; for i in $(seq 16); do dd if=/dev/zero of=/disk/update"
                    + " bs=64k count=1 conv=fsync; sleep 0.4; done 2> /dev/null; httpd -h /disk/www\n"));
            assertThat(next()).isInstanceOf(ProbeNews.Works.class);
            assertThat(next()).isInstanceOf(ProbeNews.Answers.class);

            serial.write(StandardCharsets.UTF_8.encode("sync; killall httpd\n"));
            assertThat(next()).isInstanceOf(ProbeNews.Works.class);
            for (int freezes = 0; freezes < 30 && news.isEmpty(); freezes++) {
                freezeAndThaw();
                Thread.sleep(1500);
            }
            assertThat(news.poll()).isInstanceOfSatisfying(
                    ProbeNews.Down.class, down -> assertThat(down.reason()).endsWith("its disks were idle for 4 s"));
        }
    }

    private void freezeAndThaw() throws IOException {
        PauseLog.Entry pause = pauses.begin();
        new GuestAgent(sockets).freeze(Duration.ofSeconds(30));
        new GuestAgent(sockets).thaw(Duration.ofSeconds(30));
        pause.end();
    }

    private ProbeLoop probing(Duration startWithin) {
        ProbeTiming timing = ProbeTiming.builder()
                .set(ProbeTiming::interval, Duration.ofMillis(200))
                .set(ProbeTiming::timeout, Duration.ofSeconds(2))
                .set(ProbeTiming::failuresBeforeDown, 2)
                .set(ProbeTiming::startWithin, startWithin)
                .build();
        Placeholders values = new Placeholders("shop", "/", ADDRESS, port, "a", 1, "java", "lib");
        GuestSpec probed = spec().with(GuestSpec::probe, ProbeSpec.Http.builder().set(ProbeSpec.Http::timing, timing).build());
        return new ProbeLoop("shop", new PresentProbe(probed, values, sockets, Optional::empty), () -> false, pauses,
                NodeSigns.ofMachine(() -> false), run, news::add);
    }

    private ProbeNews next() throws InterruptedException {
        return news.poll(BOOTS_WITHIN.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    @Tag("release")
    void aShutdownFromInsideIsSaid() throws Exception {
        awaitAnswer();
        ask("do?poweroff");

        assertThat(qemu.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(run.ending(Exit.ofShellStatus(qemu.exitValue()))).startsWith("it was shut down from inside");
        assertThat(run.hasShutDown(Exit.ofShellStatus(qemu.exitValue()))).isTrue();
        assertThat(statusBeforeEnd).isEqualTo("shutdown");
    }

    private Answer<Exit> kill(Duration grace) {
        qemu.destroyForcibly().onExit().join();
        return new Answer.Given<>(Exit.ofShellStatus(qemu.exitValue()));
    }

    private String ask(String question) throws IOException {
        var connection = URI.create("http://%s:%d/cgi-bin/%s".formatted(ADDRESS, port, question)).toURL().openConnection();
        connection.setConnectTimeout(2_000);
        connection.setReadTimeout(5_000);
        try (var answer = connection.getInputStream()) {
            return new String(answer.readAllBytes()).strip();
        }
    }

    private boolean answers() {
        try {
            return ask("rows") != null;
        } catch (IOException notYet) {
            return false;
        }
    }

    private void awaitAnswer() throws InterruptedException {
        long end = System.nanoTime() + BOOTS_WITHIN.toNanos();
        while (!answers()) {
            if (!qemu.isAlive() || System.nanoTime() > end) {
                throw new AssertionError("QEMU " + (qemu.isAlive() ? "runs" : "ended") + ": " + said());
            }
            Thread.sleep(100);
        }
    }

    private String said() {
        try {
            return Files.readString(node.resolve("qemu.log"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private GuestSpec spec() {
        MachineSpec machine = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 160L << 20)
                .set(MachineSpec::cpu, "max")
                .set(MachineSpec::disks, List.of(MachineDisk.builder().set(MachineDisk::file, "system.raw").build()))
                .set(MachineSpec::network, List.of(MachineNetwork.builder()
                        .set(MachineNetwork::forward, Map.of(Integer.toString(port), 80))
                        .build()))
                .set(MachineSpec::agent, true)
                .set(MachineSpec::accelerator, MachineSpec.Accelerator.EMULATED)
                .build();
        return GuestSpec.builder()
                .set(GuestSpec::name, "shop")
                .set(GuestSpec::address, ADDRESS)
                .set(GuestSpec::port, port)
                .set(GuestSpec::probe, ProbeSpec.Http.builder().build())
                .set(GuestSpec::stopGrace, GuestSpec.MACHINE_STOP_GRACE)
                .set(GuestSpec::machine, machine)
                .build();
    }
}
