package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.GuestUnanswering;
import dev.holdfast.core.event.SupervisionEvent.GuestShutDown;
import dev.holdfast.core.event.SupervisionEvent.ProbeExcused;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.core.state.Supervision.Alive;
import dev.holdfast.lab.guest.DemoGuest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real PostgreSQL whose password is changed, which is stopped by hand, and which a hook holds for seconds. */
@Tag("release")
@Order(93)
class RefusedProbeIT {

    private static final DemoGuest POSTGRES = DemoGuest.ofKind("postgres").orElseThrow();
    private static final Duration SOON = Duration.ofMinutes(1);

    /** A hook that stops or continues the server, and then waits so many seconds. */
    private static final String SIGNAL = "[sh, -c, 'kill -%s $(head -n 1 ${volume}/data/postmaster.pid); sleep %d']";

    @Test
    void aDatabaseThatIsAliveIsNotRestarted() throws IOException, SQLException {
        Assumptions.assumeTrue(POSTGRES.missing().isEmpty(), "PostgreSQL is not installed");
        try (TestCluster cluster = TestCluster.with(POSTGRES, Duration.ofSeconds(3))) {
            Path data =
                    cluster.processes().folder().node(cluster.owner()).volumes().resolve("postgres/live/data");
            Files.writeString(
                    data.resolve("pg_hba.conf"), "host all shop samehost trust\nhost all all samehost scram-sha-256\n");
            execute(cluster, "create user probe password 'first-one'; select pg_reload_conf()");
            cluster.holdfast(0, "guest", "set", "postgres", "probe.user=probe", "probe.password=first-one");
            long epoch = cluster.epoch();

            execute(cluster, "alter user probe password 'second-one'");
            awaitSign(cluster, LifeSign.REFUSES);
            assertThat(cluster.events(ProbeExcused.class).getLast().detail()).contains("password authentication");
            cluster.holdfast("status");
            assertThat(cluster.epoch()).isEqualTo(epoch);

            cluster.holdfast(
                    0,
                    "guest",
                    "set",
                    "postgres",
                    "replication.freeze=" + SIGNAL.formatted("STOP", 6),
                    "replication.thaw=" + SIGNAL.formatted("CONT", 0),
                    "replication.interval=10s");
            // As pg_ctl stop does it.
            ProcessHandle.of(Long.parseLong(
                            Files.readAllLines(data.resolve("postmaster.pid")).getFirst()))
                    .orElseThrow()
                    .destroy();
            cluster.awaitAnsweringAgain(epoch);
            assertThat(cluster.events(GuestShutDown.class)).hasSize(1);
            awaitSign(cluster, LifeSign.REFUSES);

            cluster.holdfast(0, "guest", "set", "postgres", "probe.password=second-one");
            awaitSign(cluster, null);
            cluster.holdfast(0, "replicate", "now", "postgres");
            assertThat(cluster.events(GuestUnanswering.class)).isEmpty();
            cluster.proveSafety();
        }
    }

    private static void awaitSign(TestCluster cluster, LifeSign sign) {
        cluster.await("its sign of life is " + sign, SOON, () -> {
            Alive alive = cluster.guest().orElseThrow().supervised().alive();
            return sign == (alive == null ? null : alive.sign());
        });
    }

    private static void execute(TestCluster cluster, String sql) throws SQLException {
        String url = "jdbc:postgresql://" + cluster.machines().guestAddress() + ":5432/postgres";
        try (Connection admin = DriverManager.getConnection(url, "shop", null);
                Statement statement = admin.createStatement()) {
            statement.execute(sql);
        }
    }
}
