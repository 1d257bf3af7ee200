package dev.holdfast.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.host.process.Deadline;
import dev.holdfast.spec.SqlUrls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.hsqldb.server.Server;
import org.junit.jupiter.api.Test;

public class ProbeTest {

    private static final String ADDRESS = "127.0.0.1";
    private static final ProbeTiming SHORT =
            ProbeTiming.builder()
                    .set(ProbeTiming::interval, Duration.ofMillis(100))
                    .set(ProbeTiming::timeout, Duration.ofMillis(200))
                    .build();
    private static final ProbeTiming PATIENT =
            ProbeTiming.builder()
                    .set(ProbeTiming::interval, Duration.ofMillis(100))
                    .set(ProbeTiming::timeout, Duration.ofMinutes(1))
                    .build();
    private static final String URL = "jdbc:hsqldb:hsql://${address}:${port}/shop";

    @Test
    void aPortNobodyListensOnIsRefused() throws Exception {
        int port;
        try (ServerSocket freed = listen()) {
            port = freed.getLocalPort();
        }
        assertThat(reason(probe(ProbeSpec.Tcp.DEFAULT.with(ProbeSpec.Tcp::timing, PATIENT), port))).contains("refused");
        assertThat(reason(probe(ProbeSpec.Http.builder()
                .set(ProbeSpec.Http::mostStatus, 299)
                .set(ProbeSpec.Http::timing, PATIENT)
                .build(), port))).contains("refused");
        assertThat(reason(probe(ProbeSpec.Sql.builder()
                .set(ProbeSpec.Sql::url, URL)
                .set(ProbeSpec.Sql::user, "shop")
                .set(ProbeSpec.Sql::password, "shop")
                .set(ProbeSpec.Sql::query, "VALUES 1")
                .set(ProbeSpec.Sql::timing, PATIENT)
                .build(), port))).isNotEmpty();
        assertThat(reason(probe(ProbeSpec.Sql.builder()
                .set(ProbeSpec.Sql::url, URL)
                .set(ProbeSpec.Sql::user, "shop")
                .set(ProbeSpec.Sql::password, "secret-file:/no/such/secret")
                .set(ProbeSpec.Sql::query, "VALUES 1")
                .set(ProbeSpec.Sql::timing, PATIENT)
                .build(), port)))
                .as("a dead database is found without its password").contains("refused");
    }

    @Test
    void onlyAConfirmedConnectionAnswersAnRdpProbe() throws Exception {
        assertThat(askRdp("030000130ed000001234000200080002000000")).isInstanceOf(ProbeResult.Answering.class);
        assertThat(askRdp("")).as("a forwarded port with nothing behind it").isInstanceOf(ProbeResult.Failing.class);
        assertThat(askRdp("5353482d322e302d")).as("ssh").isInstanceOf(ProbeResult.Failing.class);
    }

    private ProbeResult askRdp(String reply) throws Exception {
        try (ServerSocket open = listen()) {
            Thread.ofVirtual().start(new FutureTask<>(() -> {
                try (Socket client = open.accept()) {
                    client.getInputStream().readNBytes(client.getInputStream().readNBytes(4)[3] - 4);
                    client.getOutputStream().write(HexFormat.of().parseHex(reply));
                    return null;
                }
            }));
            return probe(new ProbeSpec.Rdp(PATIENT), open.getLocalPort()).ask();
        }
    }

    @Test
    void anOpenPortAnswersATcpProbe() throws Exception {
        try (ServerSocket open = listen()) {
            assertThat(probe(ProbeSpec.Tcp.DEFAULT.with(ProbeSpec.Tcp::timing, PATIENT), open.getLocalPort()).ask())
                    .isInstanceOf(ProbeResult.Answering.class);
        }
    }

    @Test
    void onlyAStatusInTheRangeAnswersAnHttpProbe() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(ADDRESS, 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/shop-db") ? 204 : 503, -1);
            exchange.close();
        });
        server.createContext("/status/", exchange -> {
            exchange.sendResponseHeaders(Integer.parseInt(exchange.getRequestURI().getPath().substring(8)), -1);
            exchange.close();
        });
        server.start();
        try {
            int port = server.getAddress().getPort();
            assertThat(probe(ProbeSpec.Http.builder()
                    .set(ProbeSpec.Http::path, "/${guest}")
                    .set(ProbeSpec.Http::mostStatus, 299)
                    .set(ProbeSpec.Http::timing, PATIENT)
                    .build(), port).ask())
                    .isInstanceOf(ProbeResult.Answering.class);
            assertThat(reason(probe(ProbeSpec.Http.builder()
                    .set(ProbeSpec.Http::path, "/x")
                    .set(ProbeSpec.Http::mostStatus, 299)
                    .set(ProbeSpec.Http::timing, PATIENT)
                    .build(), port)))
                    .isEqualTo("status 503, expected 200 to 299");
            for (int status : List.of(401, 403, 429)) {
                assertThat(refusal(probe(ProbeSpec.Http.builder()
                        .set(ProbeSpec.Http::path, "/status/" + status)
                        .set(ProbeSpec.Http::mostStatus, 299)
                        .set(ProbeSpec.Http::timing, PATIENT)
                        .build(), port)))
                        .startsWith("status " + status);
            }
            assertThat(probe(ProbeSpec.Http.builder()
                    .set(ProbeSpec.Http::path, "/status/401")
                    .set(ProbeSpec.Http::mostStatus, 499)
                    .set(ProbeSpec.Http::timing, PATIENT)
                    .build(), port).ask())
                    .isInstanceOf(ProbeResult.Answering.class);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aDatabaseThatReturnsARowAnswersAndRefusesAWrongQueryOrPassword() throws Exception {
        Server database = new Server();
        database.setSilent(true);
        database.setLogWriter(null);
        database.setErrWriter(null);
        database.setAddress(ADDRESS);
        int port;
        try (ServerSocket freed = listen()) {
            port = freed.getLocalPort();
        }
        database.setPort(port);
        database.setDatabaseName(0, "shop");
        database.setDatabasePath(0, "mem:probe;user=shop;password=shop");
        database.start();
        try {
            assertThat(probe(ProbeSpec.Sql.builder()
                    .set(ProbeSpec.Sql::url, URL)
                    .set(ProbeSpec.Sql::user, "shop")
                    .set(ProbeSpec.Sql::password, "shop")
                    .set(ProbeSpec.Sql::query, "VALUES 1")
                    .set(ProbeSpec.Sql::timing, PATIENT)
                    .build(), port).ask())
                    .isInstanceOf(ProbeResult.Answering.class);
            assertThat(refusal(probe(ProbeSpec.Sql.builder()
                    .set(ProbeSpec.Sql::url, URL)
                    .set(ProbeSpec.Sql::user, "shop")
                    .set(ProbeSpec.Sql::password, "shop")
                    .set(ProbeSpec.Sql::query, "SELECT 1 FROM nothing")
                    .set(ProbeSpec.Sql::timing, PATIENT)
                    .build(), port)))
                    .contains("NOTHING");
            assertThat(refusal(probe(ProbeSpec.Sql.builder()
                    .set(ProbeSpec.Sql::url, URL)
                    .set(ProbeSpec.Sql::user, "shop")
                    .set(ProbeSpec.Sql::password, "wrong")
                    .set(ProbeSpec.Sql::query, "VALUES 1")
                    .set(ProbeSpec.Sql::timing, PATIENT)
                    .build(), port)))
                    .contains("invalid authorization");
            assertThat(refusal(probe(ProbeSpec.Sql.builder()
                    .set(ProbeSpec.Sql::url, URL + "2")
                    .set(ProbeSpec.Sql::user, "shop")
                    .set(ProbeSpec.Sql::password, "shop")
                    .set(ProbeSpec.Sql::query, "VALUES 1")
                    .set(ProbeSpec.Sql::timing, PATIENT)
                    .build(), port)))
                    .contains("alias does not exist");
            assertThat(refusal(probe(ProbeSpec.Sql.builder()
                    .set(ProbeSpec.Sql::url, URL)
                    .set(ProbeSpec.Sql::user, "shop")
                    .set(ProbeSpec.Sql::password, "secret-file:/no/such/secret")
                    .set(ProbeSpec.Sql::query, "VALUES 1")
                    .set(ProbeSpec.Sql::timing, PATIENT)
                    .build(), port)))
                    .startsWith("the probe cannot run on this node: probe.password");
            assertThat(refusal(probe(ProbeSpec.Sql.builder()
                    .set(ProbeSpec.Sql::url, "jdbc:nobody:x")
                    .set(ProbeSpec.Sql::query, "VALUES 1")
                    .set(ProbeSpec.Sql::timing, PATIENT)
                    .build(), port)))
                    .contains("No suitable driver");
        } finally {
            database.shutdown();
        }
    }

    @Test
    void aProgramAnswersByItsStatusAndIsEndedWhenItTakesTooLong() throws Exception {
        assertThat(command(PATIENT, "test \"$HOLDFAST_GUEST/$0\" = shop-db/${port}", "${port}").ask())
                .isInstanceOf(ProbeResult.Answering.class);
        assertThat(reason(command(PATIENT, "echo looking; echo no response; exit 2"))).isEqualTo("sh ended with status 2: no response");
        assertThat(reason(command(SHORT, "while :; do echo on and on; done"))).isEqualTo("no answer within 200 ms");
        assertThat(refusal(command(PATIENT, "echo denied; exit 77"))).isEqualTo("sh ended with status 77: denied");
        assertThat(refusal(probe(ProbeSpec.Command.builder()
                .set(ProbeSpec.Command::command, List.of("/no/such/program"))
                .set(ProbeSpec.Command::timing, PATIENT)
                .build(), 1)))
                .startsWith("the probe cannot run on this node").contains("/no/such/program");
    }

    @Test
    void aCommandThatGetsTooLittleOfAProcessorSaysSo() throws Exception {
        Probe fourOnOneProcessor = command(SHORT, """
                taskset -pc "$(cut -d ' ' -f 39 /proc/$$/stat)" $$
                for each in 1 2 3 4; do (ulimit -t 5; while :; do :; done) & done
                wait""");

        assertThat(assertInstanceOf(ProbeResult.Failing.class, fourOnOneProcessor.ask()).waitedPart()).isBetween(0.5, 1.0);
    }

    private static Probe command(ProbeTiming timing, String script, String... arguments) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", script));
        command.addAll(List.of(arguments));
        return probe(ProbeSpec.Command.builder()
                .set(ProbeSpec.Command::command, command)
                .set(ProbeSpec.Command::timing, timing)
                .build(), 5432);
    }

    @Test
    void eachDatabaseThatAFileMayNameHasItsDriver() {
        assertThat(SqlUrls.KNOWN).allSatisfy(known ->
                assertThat(DriverManager.getDriver(SqlUrls.forDriver(known + "//127.0.0.1:1/x"))).as(known).isNotNull());
        assertThat(SqlUrls.isUsable("jdbc:oracle:thin:@//127.0.0.1:1/x")).isFalse();
    }

    @Test
    void aServiceThatAcceptsAndSaysNothingIsGivenUpAndItsConnectionIsClosed() throws Exception {
        for (ProbeSpec spec : List.of(ProbeSpec.Http.builder()
                .set(ProbeSpec.Http::mostStatus, 299)
                .set(ProbeSpec.Http::timing, SHORT)
                .build(),
                ProbeSpec.Sql.builder()
                        .set(ProbeSpec.Sql::url, URL)
                        .set(ProbeSpec.Sql::user, "shop")
                        .set(ProbeSpec.Sql::password, "shop")
                        .set(ProbeSpec.Sql::query, "VALUES 1")
                        .set(ProbeSpec.Sql::timing, SHORT)
                        .build())) {
            try (ServerSocket silent = listen()) {
                silent.setSoTimeout(2_000);
                Probe probe = probe(spec, silent.getLocalPort());
                for (int i = 0; i < 3; i++) {
                    assertThat(reason(probe)).isEqualTo("no answer within 200 ms");
                    try (var connection = silent.accept()) {
                        // Reads until the other side closes: a probe that leaked its connection would hang here.
                        connection.setSoTimeout(10_000);
                        connection.getInputStream().readAllBytes();
                    } catch (SocketTimeoutException neverConnected) {
                        // On a busy machine the first attempts may end before they connect: nothing to leak then.
                    }
                }
            }
        }
    }

    @Test
    void whileACallIgnoresItsEndNoOtherIsStarted() throws Exception {
        Deadline deadline = new Deadline("stubborn");
        CountDownLatch end = new CountDownLatch(1);
        CountDownLatch ended = new CountDownLatch(1);
        assertThatThrownBy(() -> deadline.call(() -> {
            while (end.getCount() > 0) {
                try {
                    end.await();
                } catch (InterruptedException ignored) {
                    // A driver that swallows interrupts.
                }
            }
            ended.countDown();
            return null;
        }, Duration.ofMillis(50))).isInstanceOf(TimeoutException.class);
        assertThatThrownBy(() -> deadline.call(() -> 1, Duration.ofSeconds(1))).hasMessageContaining("earlier call");

        end.countDown();
        ended.await();
        assertThat(eventually(deadline)).isEqualTo(1);
    }

    @Test
    void aCallThatIsBeingEndedDoesNotFailTheNext() throws Exception {
        Deadline deadline = new Deadline("slow-to-end");
        for (int calls = 0; calls < 20; calls++) {
            assertThatThrownBy(() -> deadline.call(ProbeTest::hang, Duration.ofMillis(10))).isInstanceOf(TimeoutException.class);
            assertThat(deadline.call(() -> 1, Duration.ofMinutes(1))).isEqualTo(1);
        }
    }

    private static Void hang() throws InterruptedException {
        new CountDownLatch(1).await();
        return null;
    }

    @Test
    void aCommandThatHangsInTheNodeIsNotTheSilenceOfTheGuest() throws Exception {
        CommandQuestion question = new CommandQuestion(List.of("true"), Map.of(), null);
        Deadline deadline = new Deadline("cleaning-up");
        Semaphore cleanedUp = new Semaphore(0);
        Callable<Void> hangs = () -> {
            cleanedUp.acquireUninterruptibly();
            return null;
        };
        assertThat(Probe.ask(deadline, question, PATIENT.timeout())).isInstanceOf(ProbeResult.Answering.class);
        try {
            assertThatThrownBy(() -> deadline.call(hangs, SHORT.timeout())).isInstanceOf(TimeoutException.class);

            assertThat(Probe.ask(deadline, question, SHORT.timeout())).isEqualTo(new ProbeResult.Failing("no answer within 200 ms", 1));
        } finally {
            cleanedUp.release();
        }
    }

    @Test
    void aCallThatHasAnsweredIsNotInTheWayOfTheNext() throws Exception {
        Deadline deadline = new Deadline("quick");

        for (int calls = 0; calls < 1000; calls++) {
            assertThat(deadline.call(() -> 1, Duration.ofMinutes(1))).isEqualTo(1);
        }
    }

    private static int eventually(Deadline deadline) throws Exception {
        while (true) {
            try {
                return deadline.call(() -> 1, Duration.ofSeconds(10));
            } catch (TimeoutException notYet) {
                Thread.sleep(5);
            }
        }
    }

    static String reason(Probe probe) throws InterruptedException {
        return assertInstanceOf(ProbeResult.Failing.class, probe.ask()).reason();
    }

    static String refusal(Probe probe) throws InterruptedException {
        ProbeResult result = probe.ask();
        return assertInstanceOf(ProbeResult.Refusing.class, result, result::toString).reason();
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getByName(ADDRESS));
    }

    public static Probe probe(ProbeSpec probe, int port) {
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, "shop-db")
                .set(GuestSpec::command, List.of("x"))
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::address, ADDRESS)
                .set(GuestSpec::port, port)
                .set(GuestSpec::probe, probe)
                .build();
        return Probe.of(spec, new Placeholders("shop-db", "/v", ADDRESS, port, "a", 1, "java", "lib"), null);
    }
}
