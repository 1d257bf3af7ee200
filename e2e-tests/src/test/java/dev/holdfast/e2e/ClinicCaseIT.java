package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.LabDatabase.Row;
import dev.holdfast.operations.local.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The case that Holdfast was built for: PostgreSQL in a VM under KVM, on OpenZFS with RAID-Z1, with a watchdog device and replicas every
 * 60 s, and a pulled plug. The nodes d and e run on emulated hosts with Debian 13. Those are too slow for brokers, so they do not vote.
 */
@NullMarked
@Tag("release")
@NeedsMachines
class ClinicCaseIT {
    private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();
    private static final Duration PATIENCE = Duration.ofMinutes(15);
    /** Each command starts a Java, which takes its processor time from the emulated hosts. */
    private static final Duration ASK_EVERY = Duration.ofSeconds(30);

    private static final Map<String, String> HOSTS = Map.of("d", "10.77.0.21", "e", "10.77.0.22");
    private static final String SHARED = "/var/tmp/shared";
    private static final String HOLDFAST = "HOLDFAST_DATA=$HOME/cluster holdfast ";
    /** An emulated host runs Java some twenty times slower. */
    private static final String TIMING = "lease=60s wd=30s feed=3s beat=3s";

    private static final String GUEST = """
            name: db
            machine:
              memory: 384MiB
              disks: [{file: system.raw}]
              network: [{bridge: br0}]
            address: 10.0.2.15
            port: 5432
            probe: {kind: tcp, interval: 10s, timeout: 10s, failuresBeforeDown: 20, startWithin: 20m}
            nodes: {allowed: [d]}
            replication: {interval: 60s, targets: [d, e]}
            """;

    private final LabMachines lab = new LabMachines("a", "b", "c", "client");
    private final LabDatabase database = new LabDatabase(lab);

    @AfterEach
    void removeMachines() {
        lab.run("client", "tail -n 60 %s/*.out %<s/logs-*/*.log; %sevents; true".formatted(SHARED, HOLDFAST));
        lab.close();
    }

    @Test
    void theDatabaseAnswersOnTheSecondHostWithAllRowsOfItsLastReplica() throws Exception {
        Command.run(0, REPOSITORY, List.of("env", "HOLDFAST_DEBIAN=trixie", "infra/ci/emulated-host", "--build"));
        String image = Command.run(0, REPOSITORY, List.of("infra/ci/vm-image", "--postgres"))
                .strip();
        makeCluster();
        HOSTS.keySet().forEach(this::switchOn);
        // A command's Java would take a fifth of the processors from the hosts while they start.
        await("both guards are armed", "[ $(grep -l 'armed for' %s/logs-*/guard.log | wc -l) = 2 ]".formatted(SHARED));
        await(
                "both hosts, with their watchdogs",
                "[ $(%sstatus | grep -cE '^[de] +live.*i6300ESB') = 2 ]".formatted(HOLDFAST));
        addDatabase(image);
        database.beginLoad();
        awaitReplicaOfRows();

        double pulledAt = Double.parseDouble(lab.run(
                        "client",
                        "ip link set d0 down; ip link set d1 down; systemctl kill -s KILL host-d; echo $EPOCHREALTIME")
                .strip());

        await("a commit on e", "awk '$1 + 0 > %.0f + 10' rows | grep -q .".formatted(pulledAt));
        assertOnlyTheLastMinuteIsLost(pulledAt);
        assertThat(onHost("e", "pgrep -af qemu-system | grep -v daemonize; zfs list"))
                .containsPattern("accel[= ]kvm")
                .contains("tank/holdfast/db/live");
        assertThat(lab.run("client", HOLDFAST + "guest list")).containsPattern("db +running +e ");
        lab.run("client", HOLDFAST + "audit && " + HOLDFAST + "replay");
    }

    private void makeCluster() {
        lab.install(LabMachines.PACKAGE, "a", "b", "c");
        lab.install(LabMachines.PACKAGE_WITH_JAVA, "client");
        lab.initCluster("client", "--profile careful");
        lab.run("client", HOLDFAST + "settings set " + TIMING);
        database.makeBridge("client");
        lab.run("client", """
                set -e
                ip link add nodes up type bridge forward_delay 0
                ip address flush dev eth0
                ip link set eth0 master nodes
                ip address add 10.77.0.9/24 dev nodes
                mkdir %s && cp /usr/bin/holdfast %<s
                """.formatted(SHARED));
    }

    /** The emulator runs in the client, whose two cables it shares. Hosts with two processors starve each other on two cores. */
    private void switchOn(String node) {
        lab.run(
                "client",
                "node=%s address=%s shared=%s repository=%s\n".formatted(node, HOSTS.get(node), SHARED, REPOSITORY)
                        + """
                set -e
                HOLDFAST_DATA=$HOME/cluster holdfast node add $node --address $address
                mv cluster/$node $shared
                printf '%s\\n' 'dataset: tank/holdfast' 'watchdog: /dev/watchdog0' >> $shared/$node/node.yaml
                devices=(-device i6300esb -watchdog-action reset)
                bridges=(nodes br0)
                for card in 0 1; do
                  ip tuntap add $node$card mode tap
                  ip link set $node$card master ${bridges[card]} up
                  devices+=(-netdev tap,id=n$card,ifname=$node$card,script=no,downscript=no)
                  devices+=(-device virtio-net-pci,netdev=n$card,mac=52:54:00:00:0$node:0$card,romfile=)
                done
                for disk in 1 2 3; do
                  truncate -s 2G $node$disk.raw
                  echo , | sfdisk --quiet $node$disk.raw
                  devices+=(-drive if=none,id=z$disk,file=$PWD/$node$disk.raw,format=raw,cache=unsafe -device virtio-blk-pci,drive=z$disk)
                done
                systemd-run -u host-$node -E HOME -E HOLDFAST_DEBIAN=trixie -p StandardOutput=append:$shared/$node.out \\
                  $repository/infra/ci/emulated-host --cpus 1 --memory 4096 --read /usr/lib/holdfast --write $shared \\
                  $(printf -- '--qemu %s ' "${devices[@]}") \\
                  -- bash $repository/e2e-tests/src/test/resources/clinic-host.sh $node $address $shared
                """);
    }

    private void addDatabase(String image) {
        lab.run("client", "cp --sparse=always %s %s/db.raw && cp cluster/cluster.yaml %<s".formatted(image, SHARED));
        onHost("d", """
                cp %s/cluster.yaml /var/lib/holdfast
                holdfast guest import %<s/db.raw --node /var/lib/holdfast/d --name db --timeout 5m""".formatted(SHARED));
        lab.write("client", "db.yaml", GUEST);
        lab.run("client", HOLDFAST + "guest add db.yaml");
        await("the first answer", HOLDFAST + "guest list | grep -E '^db +running .* yes '");
        lab.run("client", HOLDFAST + "guest set db 'nodes.allowed=[d, e]'");
    }

    /** Waits for a replica of the schedule that is younger than the first rows, and then for half an interval. */
    private void awaitReplicaOfRows() {
        await("rows", "[ $(wc -l < rows) -gt 20 ]");
        String newest = HOLDFAST + "replicas db -o json | grep '\"target\":\"e\"' | grep -oP '\"sequence\":\\K\\d+'";
        await("a first replica", newest);
        long sequence = Long.parseLong(lab.run("client", newest).strip());
        await("two more replicas", "[ $(%s) -gt %d ]".formatted(newest, sequence + 1));
        lab.run("client", "sleep 20; " + HOLDFAST + "status; true");
    }

    private void assertOnlyTheLastMinuteIsLost(double pulledAt) {
        List<Row> rows = database.acknowledged();
        Set<String> kept = database.kept();
        List<Row> before =
                rows.stream().filter(row -> row.seconds() < pulledAt + 10).toList();
        List<Row> lost =
                before.stream().dropWhile(row -> kept.contains(row.id())).toList();
        assertThat(lost).as("it keeps the oldest rows").hasSizeLessThan(before.size());
        assertThat(lost).as("and loses only the newest").noneMatch(row -> kept.contains(row.id()));
        double lostSeconds = lost.isEmpty() ? 0 : pulledAt - lost.getFirst().seconds();
        System.out.printf(
                "measured: the database answers %.0f s after the pull; %d of %d rows are lost, those of the last %.0f s%n",
                rows.get(before.size()).seconds() - pulledAt, lost.size(), before.size(), lostSeconds);
        assertThat(lostSeconds).as("an interval, and the time of a transfer").isLessThan(120);
        await("the receipt", HOLDFAST + "receipt db");
        assertThat(lab.run("client", HOLDFAST + "receipt db")).contains("failover from d to e");
    }

    /** Returns all that this host has printed so far. */
    private String onHost(String node, String script) {
        String file = SHARED + "/" + node;
        lab.write("client", file + ".new", script);
        lab.run("client", "rm -f %s.done && mv %<s.new %<s.todo".formatted(file));
        await(script, "test -e " + file + ".done");
        return lab.run("client", "cat " + file + ".out");
    }

    private void await(String what, String condition) {
        boolean came = Waiting.until(
                () -> {
                    assertThat(lab.succeeds(
                                    "client",
                                    "systemctl is-active host-e && ! systemctl status host-d | grep code=exited"))
                            .as("the emulated hosts run")
                            .isTrue();
                    return lab.succeeds("client", condition);
                },
                PATIENCE,
                ASK_EVERY);
        System.out.printf("%tT %s%n", System.currentTimeMillis(), what);
        assertThat(came).as(what).isTrue();
    }
}
