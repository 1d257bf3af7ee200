package dev.holdfast.recovery.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.probe.ProbeNews;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.probe.ProbeTest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProbeLoopTest {

    private static final ProbeTiming QUICK =
            ProbeTiming.builder()
                    .set(ProbeTiming::interval, Duration.ofMillis(100))
                    .set(ProbeTiming::timeout, Duration.ofSeconds(10))
                    .set(ProbeTiming::failuresBeforeDown, 2)
                    .build();

    private final BlockingQueue<ProbeNews> news = new LinkedBlockingQueue<>();
    private final AtomicBoolean withoutLog = new AtomicBoolean();
    private final Semaphore looks = new Semaphore(0);
    private final NodeSigns node = NodeSigns.ofMachine(() -> {
        looks.release();
        return withoutLog.get();
    });

    @TempDir
    private Path run;

    @Test
    void aGuestIsReportedWhenItAnswersWhenItIsDownAndWhenItIsBack() throws Exception {
        ServerSocket guest = listen(0);
        int port = guest.getLocalPort();
        try (ProbeLoop loop = loop(port)) {
            assertThat(next()).isInstanceOf(ProbeNews.Answers.class);
            guest.close();
            assertThat(next()).isInstanceOf(ProbeNews.Down.class);
            assertThat(loop.silentFor()).as("since its last answer, not since it counts as down").hasValueSatisfying(
                    silent -> assertThat(silent).isGreaterThanOrEqualTo(QUICK.interval()));
            try (ServerSocket again = listen(port)) {
                assertThat(next()).isInstanceOf(ProbeNews.Answers.class);
                assertThat(again.isBound()).isTrue();
            }
        }
    }

    @Test
    void aGuestFrozenForASnapshotIsNotReportedDown() throws Exception {
        ServerSocket guest = listen(0);
        try (ProbeLoop loop = loop(guest.getLocalPort())) {
            assertThat(next()).isInstanceOf(ProbeNews.Answers.class);
            PauseLog.Entry pause = pauses().begin();
            guest.close();
            assertThat(news.poll(700, TimeUnit.MILLISECONDS)).isNull();
            pause.end();
            assertThat(next()).isInstanceOf(ProbeNews.Down.class);
            assertThat(loop.silentFor()).isPresent();
        }
    }

    @Test
    void aGuestThatIsSilentOnlyWhileTheLogIsAwayIsNeverReportedDown() throws Exception {
        ServerSocket guest = listen(0);
        try (ProbeLoop _ = loop(guest.getLocalPort())) {
            assertThat(next()).isInstanceOf(ProbeNews.Answers.class);
            withoutLog.set(true);
            guest.close();
            looks.acquire(QUICK.failuresBeforeDown() + 1);
            assertThat(news).isEmpty();

            withoutLog.set(false);

            assertThat(next()).isInstanceOf(ProbeNews.Down.class);
        }
    }

    @Test
    void aClosedLoopSaysNothingMore() throws Exception {
        ServerSocket guest = listen(0);
        ProbeLoop loop = loop(guest.getLocalPort());
        assertThat(next()).isInstanceOf(ProbeNews.Answers.class);
        loop.close();
        guest.close();
        assertThat(news.poll(500, TimeUnit.MILLISECONDS)).isNull();
    }

    @Test
    void aChangedProbeCountsAtOnceHoweverSeldomTheOldOneAsked() throws Exception {
        ProbeTiming seldom = ProbeTiming.builder()
                .set(ProbeTiming::interval, Duration.ofMinutes(10))
                .set(ProbeTiming::timeout, QUICK.timeout())
                .set(ProbeTiming::failuresBeforeDown, 1)
                .set(ProbeTiming::startWithin, Duration.ofSeconds(1))
                .build();
        try (ServerSocket guest = listen(0)) {
            int port = guest.getLocalPort();
            AtomicReference<PresentProbe.Asking> present = new AtomicReference<>(asking(ProbeSpec.Tcp.DEFAULT
                    .with(ProbeSpec.Tcp::timing, seldom), port));
            try (ProbeLoop loop = new ProbeLoop("g", present::get, () -> false, pauses(), node, null, news::add)) {
                assertThat(next()).isInstanceOf(ProbeNews.Answers.class);
                present.set(asking(ProbeSpec.Command.builder()
                        .set(ProbeSpec.Command::command, List.of("false"))
                        .set(ProbeSpec.Command::timing, seldom)
                        .build(), port));
                assertThat(next()).isInstanceOfSatisfying(ProbeNews.Down.class, down ->
                        assertThat(down.reason()).isEqualTo("no answer within 1 s (probe.startWithin): false ended with status 1"));
                assertThat(loop.silentFor()).isPresent();
            }
        }
    }

    @Test
    void theFirstFailedProbeOfAnAdoptedGuestDoesNotCount() throws Exception {
        Path count = run.resolve("count");
        PresentProbe.Asking asking = asking(ProbeSpec.Command.builder()
                .set(ProbeSpec.Command::command, List.of("sh", "-c", "echo >> " + count + "; exit $(wc -l < " + count + ")"))
                .set(ProbeSpec.Command::timing, QUICK)
                .build(), 1);

        try (ProbeLoop _ = new ProbeLoop("g", () -> asking, () -> true, pauses(), node, null, news::add)) {
            assertThat(next()).isEqualTo(new ProbeNews.Down("sh ended with status " + (QUICK.failuresBeforeDown() + 1)));
        }
    }

    @Test
    void aRebootThatWasSeenCountsMoreThanAnAnswerOnTheLog() throws Exception {
        PresentProbe.Asking asking = asking(ProbeSpec.Command.builder()
                .set(ProbeSpec.Command::command, List.of("false"))
                .set(ProbeSpec.Command::timing, QUICK.with(ProbeTiming::startWithin, Duration.ofSeconds(1)))
                .build(), 1);
        MachineSigns rebooted = new MachineSigns() {
            @Override
            public int resets() {
                return 1;
            }

            @Override
            public OptionalLong diskBytes() {
                return OptionalLong.empty();
            }
        };

        try (ProbeLoop _ = new ProbeLoop("g", () -> asking, () -> true, pauses(), node, rebooted, news::add)) {
            assertThat(next()).isInstanceOf(ProbeNews.Reboots.class);
            assertThat(next()).isInstanceOfSatisfying(ProbeNews.Down.class, down ->
                    assertThat(down.reason()).startsWith("no answer within 1 s"));
        }
    }

    private ProbeLoop loop(int port) {
        PresentProbe.Asking asking = asking(ProbeSpec.Tcp.DEFAULT.with(ProbeSpec.Tcp::timing, QUICK), port);
        return new ProbeLoop("g", () -> asking, () -> false, pauses(), node, null, news::add);
    }

    private PauseLog pauses() {
        return new PauseLog(run, "g", 1);
    }

    private static PresentProbe.Asking asking(ProbeSpec spec, int port) {
        return new PresentProbe.Asking(ProbeTest.probe(spec, port), spec.timing());
    }

    private ProbeNews next() throws InterruptedException {
        return news.poll(30, TimeUnit.SECONDS);
    }

    private static ServerSocket listen(int port) throws Exception {
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port), 50);
        return socket;
    }
}
