package dev.holdfast.operations.imports;

import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes a guest of the data folder of a stopped PostgreSQL or MariaDB. */
final class DatabaseDraft {

    private static final int POSTGRESQL_PORT = 5432;
    private static final int MARIADB_PORT = 3306;

    /**
     * A server that is told to stop by SIGTERM waits for its clients to leave; SIGINT ends their sessions. Its local socket is
     * in the guest's own folder: two servers on one node may have the same port, each at its address.
     */
    private static final String POSTGRESQL = """
            rm -f "$data/postmaster.pid" "$sockets"/.s.PGSQL.*
            trap 'kill -INT $server' TERM
            setpriv --pdeathsig KILL -- "$program" -D "$data" %s-c listen_addresses="$address" -c port="$port" \\
                -c unix_socket_directories="$sockets" &
            server=$!
            wait $server; status=$?
            while kill -0 $server 2>/dev/null; do wait $server; status=$?; done
            exit $status
            """;

    private final Path folder;
    private final Wishes wishes;
    private final List<Part> parts = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, Object> fields = new LinkedHashMap<>();

    private DatabaseDraft(Path folder, Wishes wishes) {
        this.folder = folder.toAbsolutePath().normalize();
        this.wishes = wishes;
    }

    /** @throws Failure if it is neither, if a server uses it, or if a part of it lies elsewhere */
    static Draft of(Path folder, Wishes wishes) {
        DatabaseDraft draft = new DatabaseDraft(folder, wishes);
        if (Files.exists(folder.resolve("PG_VERSION")) && Files.exists(folder.resolve("global/pg_control"))) {
            return draft.postgresql();
        }
        if (Files.isDirectory(folder.resolve("mysql")) && Files.exists(folder.resolve("ibdata1"))) {
            return draft.mariadb();
        }
        if (!Files.isReadable(folder)) {
            throw Failure.badInput(folder + ": this user cannot read it. Run the command as root");
        }
        throw Failure.badInput(folder + ": not a data folder of PostgreSQL (no PG_VERSION) or MariaDB (no ibdata1). "
                + "For another program, write a guest file like infra/examples/guest.yaml, start the guest once, stop it, and copy the "
                + "files to FOLDER/NODE/volumes/GUEST/live");
    }

    private Draft postgresql() {
        String version = TextFile.read(folder.resolve("PG_VERSION")).strip();
        String unit = postgresqlUnit(version);
        RunningSource.refuseFolder(folder, "systemctl stop " + unit);
        refuseLinks(folder, "pg_tblspc");
        refuseLinks(folder, "");
        if (Files.exists(folder.resolve("standby.signal")) || Files.exists(folder.resolve("recovery.signal"))) {
            notes.add("it is a standby of another server and stays one. To allow writes, delete standby.signal");
        }
        parts.add(FolderPart.of(folder, "data"));
        String configuration = configuration(version);
        Path programs = programs(version);
        fields.put("name", name("postgresql"));
        fields.put("command", List.of("/bin/sh", "-c", POSTGRESQL.formatted(configuration)));
        fields.put("user", owner());
        Map<String, Object> environment = new LinkedHashMap<>();
        environment.put("program", programs.resolve("postgres").toString());
        environment.put("data", "${volume}/data");
        environment.put("sockets", "${volume}");
        environment.put("address", "${address}");
        environment.put("port", "${port}");
        fields.put("environment", environment);
        finish(POSTGRESQL_PORT, Optional.of(programs.resolve("pg_isready"))
                .filter(Files::isExecutable)
                .map(ready -> List.of(ready.toString(), "-q", "-h", "${address}", "-p", "${port}")));
        mask(unit, "PostgreSQL " + version);
        return draft("PostgreSQL " + version);
    }

    /** Debian keeps a server's configuration under /etc; then it comes along, since it has to be the same on every node. */
    private String configuration(String version) {
        if (Files.exists(folder.resolve("postgresql.conf"))) {
            return "";
        }
        Path beside = Path.of("/etc/postgresql", version, folder.getFileName().toString());
        if (!Files.exists(beside.resolve("postgresql.conf"))) {
            throw Failure.badInput(folder + ": no postgresql.conf here or in " + beside + ". Copy it into the data folder");
        }
        parts.add(FolderPart.of(beside, "conf"));
        notes.add("its configuration is copied from " + beside + " to conf in the guest's volume. Edit it there from now on");
        return "-c data_directory=\"$data\" -c config_file=\"$data/../conf/postgresql.conf\""
                + " -c hba_file=\"$data/../conf/pg_hba.conf\" -c ident_file=\"$data/../conf/pg_ident.conf\" ";
    }

    private Path programs(String version) {
        return Stream.of("/usr/lib/postgresql/" + version + "/bin", "/usr/pgsql-" + version + "/bin", "/usr/bin")
                .map(Path::of)
                .filter(programs -> Files.isExecutable(programs.resolve("postgres")))
                .findFirst()
                .orElseGet(() -> {
                    notes.add("PostgreSQL " + version + " is not installed here: install it on every node that may run the guest");
                    return Path.of("/usr/lib/postgresql", version, "bin");
                });
    }

    /** As the packages of Debian and of the PostgreSQL project name it. */
    private String postgresqlUnit(String version) {
        String name = folder.getFileName().toString();
        return Files.exists(Path.of("/etc/postgresql", version, name)) ? "postgresql@" + version + "-" + name
                : folder.startsWith("/var/lib/pgsql/" + version) ? "postgresql-" + version : "postgresql";
    }

    private Draft mariadb() {
        RunningSource.refuseFolder(folder, "systemctl stop mariadb");
        refuseLinks(folder, "");
        parts.add(FolderPart.of(folder, "data"));
        Path program = Stream.of("/usr/sbin/mariadbd", "/usr/libexec/mariadbd", "/usr/sbin/mysqld", "/usr/libexec/mysqld")
                .map(Path::of).filter(Files::isExecutable).findFirst()
                .orElseGet(() -> {
                    notes.add("MariaDB is not installed here: install the same version on every node that may run the guest");
                    return Path.of("/usr/sbin/mariadbd");
                });
        fields.put("name", name("mariadb"));
        fields.put("command", List.of(program.toString(), "--datadir=${volume}/data", "--bind-address=${address}", "--port=${port}",
                "--socket=${volume}/mariadb.sock", "--pid-file=${volume}/mariadb.pid"));
        fields.put("user", owner());
        finish(MARIADB_PORT, Stream.of("/usr/bin/mariadb-admin", "/usr/bin/mysqladmin")
                .filter(ping -> Files.isExecutable(Path.of(ping))).findFirst()
                .map(ping -> List.of(ping, "--connect-timeout=3", "-h", "${address}", "-P", "${port}", "ping")));
        notes.add("it reads its settings from /etc/mysql or /etc/my.cnf. Keep them the same on every node");
        mask("mariadb", "MariaDB");
        return draft("MariaDB");
    }

    private void finish(int usualPort, Optional<List<String>> probing) {
        if (wishes.address() != null) {
            fields.put("address", wishes.address());
        }
        fields.put("port", wishes.port() == 0 ? usualPort : wishes.port());
        Map<String, Object> probe = new LinkedHashMap<>();
        probe.put("kind", probing.isPresent() ? "command" : "tcp");
        probing.ifPresent(command -> probe.put("command", command));
        probe.put("interval", "2s");
        probe.put("timeout", "5s");
        probe.put("startWithin", "10m");
        fields.put("probe", probe);
        fields.put("stopGrace", "1m");
    }

    private void mask(String unit, String what) {
        notes.add("systemd must not start it too. Run 'systemctl disable --now " + unit + "' and 'systemctl mask " + unit
                + "' on every node that has such a unit");
        notes.add("every node that may run it needs " + what + ", and an account " + owner() + " with the same user id");
    }

    private Draft draft(String what) {
        return new Draft((String) fields.get("name"), "the data folder of " + what, fields, parts, leftOut, notes);
    }

    private String name(String usual) {
        return wishes.name() == null ? usual : wishes.name();
    }

    private String owner() {
        try {
            return Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).getName();
        } catch (IOException unreadable) {
            throw Failure.badInput(folder + ": " + Reason.of(unreadable));
        }
    }

    /** What lies outside would be missing after a failover. */
    private void refuseLinks(Path root, String sub) {
        try (Stream<Path> found = Files.list(root.resolve(sub))) {
            List<Path> links = found.filter(Files::isSymbolicLink).toList();
            if (!links.isEmpty()) {
                throw Failure.badInput("%s is a symbolic link to %s. Move that data into the folder first: for a tablespace"
                        .formatted(links.getFirst(), Files.readSymbolicLink(links.getFirst()))
                        + " use ALTER … SET TABLESPACE pg_default; move anything else to the place of the link");
            }
        } catch (IOException unreadable) {
            throw Failure.badInput(Reason.of(unreadable));
        }
    }
}
