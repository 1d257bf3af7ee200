package dev.holdfast.lab.guest;

import dev.holdfast.cli.demo.DatabaseGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.lab.load.LoadSettings;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The PostgreSQL of this machine; {@code infra/examples/postgresql.yaml} is the same one for use by hand. */
final class PostgresGuest implements DemoGuest {

    private static final String NAME = "postgres";
    private static final int PORT = 5432;

    /**
     * Evidence as of infra/examples/witnessed-guest.sh, then the server, with a log in small pieces: on plain directories each
     * is copied whole. The lock on descriptor 9 goes on to the server
     * and all its processes. SIGTERM alone would have it wait for its clients, SIGINT ends their sessions.
     */
    private static final String SCRIPT = """
            log=$evidence/$HOLDFAST_GUEST.log
            say() {
              read -r up _ </proc/uptime
              echo "${up%.*}${up#*.}0000000 $1 pid=$$ node=$HOLDFAST_NODE epoch=$HOLDFAST_EPOCH" >>"$log"
            }
            exec 9>>"$evidence/$HOLDFAST_GUEST.lock"
            flock -n 9 && alone=yes
            say start
            [ "$alone" ] || say DOUBLE
            (
              exec 9>&-
              while sleep 0.15 && read -r stat 2>/dev/null </proc/$$/stat; do
                case $stat in *") Z "*) exit ;; esac
                say alive
              done
            ) &
            if [ ! -e "$data" ]; then
              rm -rf "$data.new"
              "$bin/initdb" -D "$data.new" -U shop --auth=trust --encoding=UTF8 --locale=C --wal-segsize=1 >&2
              echo "host all all samehost trust" >>"$data.new/pg_hba.conf"
              mv "$data.new" "$data"
            fi
            rm -f "$data/postmaster.pid"
            trap 'kill -INT $server' TERM
            setpriv --pdeathsig KILL -- "$bin/postgres" -D "$data" -h "$address" -p "$port" -k "" &
            server=$!
            wait $server || { code=$?; wait $server || exit $code; }
            """;

    @Override
    public String kind() {
        return NAME;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int port() {
        return PORT;
    }

    @Override
    public Optional<String> missing() {
        if (PostgresPrograms.find().isEmpty()) {
            return Optional.of("PostgreSQL is not installed here: apt install postgresql (or your system's package of its server)");
        }
        return Optional.empty();
    }

    @Override
    public GuestSpec spec(String address, Path evidence, Duration interval) {
        PostgresPrograms programs = PostgresPrograms.find().orElseThrow(() -> Failure.badInput(missing().orElseThrow()));
        ReplicationPolicy usual = ReplicationPolicy.DEFAULT;
        return GuestSpec.builder()
                .set(GuestSpec::name, NAME)
                .set(GuestSpec::command, List.of("/bin/sh", "-ec", SCRIPT.replace("${", "$${")))
                .set(GuestSpec::environment, Map.of("bin", programs.folder().toString(), "data", "${volume}/data", "address", "${address}",
                        "port", "${port}", "evidence", open(evidence).toString()))
                .set(GuestSpec::address, address)
                .set(GuestSpec::port, PORT)
                .set(GuestSpec::probe, ProbeSpec.Sql.builder()
                        .set(ProbeSpec.Sql::url, "jdbc:postgresql://${address}:${port}/postgres")
                        .set(ProbeSpec.Sql::user, DatabaseGuest.NAME)
                        .set(ProbeSpec.Sql::query, "SELECT 1")
                        .build())
                .set(GuestSpec::replication, usual.toBuilder()
                        .set(ReplicationPolicy::interval, interval)
                        .set(ReplicationPolicy::keepTargets, usual.keep())
                        .build())
                .set(GuestSpec::runAs, programs.runAs())
                .build();
    }

    @Override
    public LoadSettings load(String address, String run) {
        return LoadSettings.of("jdbc:postgresql://" + address + ":" + PORT + "/postgres", run);
    }

    @Override
    public BitSet keptRows(Path aside, String run) throws IOException {
        return PostgresBranch.rows(aside, run);
    }

    /** The guest writes there as its own user, and passes the cluster's folder, which may be for us alone. */
    private static Path open(Path evidence) {
        try {
            Files.createDirectories(evidence);
            Set<PosixFilePermission> above = Files.getPosixFilePermissions(evidence.getParent());
            above.add(PosixFilePermission.OTHERS_EXECUTE);
            Files.setPosixFilePermissions(evidence.getParent(), above);
            return Files.setPosixFilePermissions(evidence, PosixFilePermissions.fromString("rwxrwxrwx"));
        } catch (IOException failed) {
            throw Failure.failed("cannot create the folder for the guest's evidence: " + failed.getMessage(), failed);
        }
    }
}
