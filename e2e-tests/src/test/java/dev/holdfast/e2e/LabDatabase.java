package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.local.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** PostgreSQL in the mirrored machine "db" on a bridge of {@link LabMachines}, and a client that commits rows all the time. */
record LabDatabase(LabMachines lab) {

    private static final String PSQL =
            "psql -qAt 'host=10.0.2.15 user=shop dbname=postgres connect_timeout=5 tcp_user_timeout=10000 keepalives_idle=5'";

    /** @param seconds when it was acknowledged, since 1970 */
    record Row(double seconds, String id) {}

    /** Gives each machine br0 on eth1, at every boot. */
    void makeBridges() {
        List.of("a", "b", "c", "client").forEach(this::makeBridge);
    }

    void makeBridge(String machine) {
        lab.write(machine, "/etc/systemd/system/bridge.service", """
                [Service]
                Type=oneshot
                ExecStart=mkdir -p /dev/net
                ExecStart=mknod -m 666 /dev/net/tun c 10 200
                ExecStart=sh -c 'ip link add br0 address $(cat /sys/class/net/eth1/address) up type bridge'
                ExecStart=ip link set eth1 master br0
                ExecStart=ip address add %s/24 dev br0
                [Install]
                WantedBy=multi-user.target
                """.formatted(addressOnBridge(machine)));
        lab.run(machine, "systemctl enable --now bridge");
    }

    static String addressOnBridge(String machine) {
        return LabMachines.address(machine).replace("10.77.0.", "10.0.2.");
    }

    void add() throws Exception {
        String image = Command.run(0, Path.of(".."), List.of("infra/ci/vm-image", "--postgres"))
                .strip();
        lab.copy(Path.of(image), "a", "db.raw");
        lab.run("a", "holdfast guest import db.raw --name db --bridge br0 --address 10.0.2.15 --port 5432");
        lab.write("a", "db.yaml", """
                name: db
                machine:
                  memory: 384MiB
                  accelerator: emulated
                  disks: [{file: system.raw}]
                  network: [{bridge: br0}]
                address: 10.0.2.15
                port: 5432
                probe: {kind: command, command: [pg_isready, -q, -h, 10.0.2.15, -U, shop, -d, postgres], interval: 3s, timeout: 5s}
                nodes: {allowed: [a]}
                replication: {mode: synchronous}
                """);
        lab.run("a", "holdfast guest add db.yaml");
        beginLoad();
        lab.run("a", "holdfast guest set db 'nodes.allowed=[a, b, c]'");
    }

    void beginLoad() {
        lab.run("client", "until " + PSQL + " -c 'CREATE TABLE rows (id uuid)'; do sleep 2; done");
        lab.write("client", "commit", """
                while sleep 1; do
                  echo 'INSERT INTO rows VALUES (gen_random_uuid()) RETURNING id \\watch 0.05' | %s
                done | while read -r id; do [ -z "$id" ] || echo "$EPOCHREALTIME $id"; done
                """.formatted(PSQL));
        lab.run("client", "touch rows; systemd-run -p StandardOutput=append:$HOME/rows bash $HOME/commit");
    }

    /** The longest time between two commits meanwhile, in seconds. No acknowledged row may be lost. */
    double longestWait(Runnable meanwhile) {
        int from = awaitCommit().size();
        meanwhile.run();
        List<Row> rows = awaitCommit();
        Set<String> kept = kept();
        assertThat(rows.stream().filter(row -> !kept.contains(row.id())))
                .as("lost rows")
                .isEmpty();
        return IntStream.range(from, rows.size())
                .mapToDouble(at -> rows.get(at).seconds() - rows.get(at - 1).seconds())
                .max()
                .orElseThrow();
    }

    Set<String> kept() {
        String patient = "psql -qAt 'host=10.0.2.15 user=shop dbname=postgres connect_timeout=120'";
        return new HashSet<>(lines(patient + " -c 'SELECT id FROM rows'"));
    }

    String startTime() {
        return lines(PSQL + " -c 'SELECT pg_postmaster_start_time()'").getFirst();
    }

    private List<Row> awaitCommit() {
        int before = acknowledged().size();
        assertThat(Waiting.until(() -> acknowledged().size() > before, Duration.ofMinutes(3), Duration.ofSeconds(1)))
                .as("a commit")
                .isTrue();
        return acknowledged();
    }

    List<Row> acknowledged() {
        return lines("cat rows").stream()
                .filter(line -> line.matches("\\S+ \\S{36}"))
                .map(line -> line.split(" "))
                .map(words -> new Row(Double.parseDouble(words[0]), words[1]))
                .toList();
    }

    private List<String> lines(String command) {
        LabProcess read = lab.start("client", command);
        assertThat(read.exitCode()).as(read::output).isZero();
        return read.output().lines().toList();
    }
}
