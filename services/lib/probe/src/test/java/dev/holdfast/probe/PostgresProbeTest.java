package dev.holdfast.probe;

import static dev.holdfast.probe.ProbeTest.reason;
import static dev.holdfast.probe.ProbeTest.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.host.process.NativeCalls;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real PostgreSQL says to a probe. */
@Tag("long")
class PostgresProbeTest {

    private static final ProbeTiming PATIENT = ProbeTiming.DEFAULT.with(ProbeTiming::timeout, Duration.ofMinutes(1));

    @TempDir
    private Path folder;

    private Path programs;
    private int port;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        Optional<Path> found = Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
                .flatMap(Stream::of)
                .map(version -> version.toPath().resolve("bin"))
                .filter(bin -> Files.exists(bin.resolve("initdb")))
                .findFirst();
        Assumptions.assumeTrue(found.isPresent(), "PostgreSQL is not installed (apt-get install postgresql)");
        programs = found.get();
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        run("""
            $0/initdb -N -D data -U admin --auth=trust --locale=C
            printf 'host all admin samehost trust\\nhost all probe samehost scram-sha-256\\n' > data/pg_hba.conf
            openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=other \\
              -keyout data/server.key -out data/server.crt
            $0/pg_ctl -D data -l log -o "-h 127.0.0.1 -p $1 -k '' -F -c ssl=on" start
            """);
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        if (programs != null) {
            run("$0/pg_ctl -D data -m immediate stop || true");
        }
    }

    @Test
    void aServerThatRefusesIsAliveAndOneThatShutsDownIsNot() throws Exception {
        try (Connection admin = DriverManager.getConnection(url("postgres"), "admin", null);
                Statement sql = admin.createStatement()) {
            sql.execute("create user probe password 'first-one'; create table closed (id int)");
            assertThat(probe("postgres", "SELECT 1").ask()).isInstanceOf(ProbeResult.Answering.class);

            refusesWhatIsWrongWithTheProbe();
            refusesTheLogin(sql);

            // It waits for this session, and lets no other in.
            run("$0/pg_ctl -D data -m smart -W stop; until grep -q 'smart shutdown' log; do sleep 0.1; done");
            assertThat(reason(probe("postgres", "SELECT 1"))).contains("shutting down");
        }
        stop();
        assertThat(reason(probe("postgres", "SELECT 1"))).contains("refused");
    }

    private void refusesWhatIsWrongWithTheProbe() throws InterruptedException {
        assertThat(refusal(probe("gone", "SELECT 1"))).contains("database \"gone\" does not exist");
        assertThat(refusal(probe("template0", "SELECT 1"))).contains("not currently accepting");
        assertThat(refusal(probe("postgres", "SELECT * FROM gone"))).contains("does not exist");
        assertThat(refusal(probe("postgres", "SELECT * FROM closed"))).contains("permission denied");
        String verified = "postgres?sslmode=verify-full&";
        assertThat(refusal(probe(verified + "sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory", "SELECT 1")))
                .contains("certification path");
        assertThat(refusal(probe(verified + "sslrootcert=" + folder.resolve("data/server.crt"), "SELECT 1")))
                .contains("hostname");
        assertThat(refusal(probe(verified + "sslrootcert=/no/such/file", "SELECT 1")))
                .contains("/no/such/file");
        assertThat(refusal(probe("postgres", "probe", "secret-file:/no/such/secret", "SELECT 1")))
                .contains("cannot run on this node");
    }

    private void refusesTheLogin(Statement sql) throws SQLException, InterruptedException {
        assertThat(refusal(probe("postgres", "stranger", "first-one", "SELECT 1")))
                .contains("pg_hba.conf");
        sql.execute("alter user probe connection limit 0");
        assertThat(refusal(probe("postgres", "SELECT 1"))).contains("too many connections");
        sql.execute("alter user probe password 'second-one'");
        assertThat(refusal(probe("postgres", "SELECT 1")))
                .contains("password authentication failed")
                .doesNotContain("first-one");
    }

    private Probe probe(String database, String query) {
        return probe(database, "probe", "first-one", query);
    }

    private Probe probe(String database, String user, String password, String query) {
        return ProbeTest.probe(
                ProbeSpec.Sql.builder()
                        .set(ProbeSpec.Sql::url, url(database))
                        .set(ProbeSpec.Sql::user, user)
                        .set(ProbeSpec.Sql::password, password)
                        .set(ProbeSpec.Sql::query, query)
                        .set(ProbeSpec.Sql::timing, PATIENT)
                        .build(),
                port);
    }

    private String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    /** PostgreSQL refuses to run as root. */
    private void run(String script) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        if (NativeCalls.effectiveUser() == 0) {
            command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        command.addAll(List.of("sh", "-ec", script, programs.toString(), Integer.toString(port)));
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(said).isZero();
    }
}
