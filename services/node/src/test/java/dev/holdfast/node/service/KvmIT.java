package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Processor;
import dev.holdfast.qemu.command.MachineProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two emulated hosts with KVM, OpenZFS and different processors, on one cable. A mirrored machine on their bridges takes rows from this
 * test, and migrates live there and back.
 */
@Tag("release")
class KvmIT {
    private static final String OLDER_PROCESSOR = "EPYC,+svm,+npt,-avx2,-bmi1,-bmi2,-adx,-fma,-f16c";

    /** The machine's disk has less data than this. */
    private static final long MEMORY_BYTES = 128L << 20;

    /** Checking classes and optimising them takes minutes on those hosts. The mirror process has 45 s to start, and inherits these. */
    private static final String QUICK_START =
            "-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:TieredStopAtLevel=1";

    /**
     * The arguments are the shared folder, the node, its address and the command. VMs are pinned to processor 1, and a
     * paused one exists all the time. Both avoid faults of the emulator: see docs/testing.md.
     */
    private static final String ON_HOST = """
            shared=$0 node=$1 address=$2; shift 2
            qemu=/usr/bin/qemu-system-x86_64
            mv $qemu $qemu-unpinned
            printf '%s\\n' '#!/bin/sh' 'exec taskset --cpu-list 1 "$0-unpinned" "$@"' > $qemu
            chmod 755 $qemu
            $qemu -accel kvm -m 16 -nodefaults -display none -S -daemonize
            ip link add br0 up type bridge forward_delay 0
            for card in /sys/class/net/eth*; do ip link set "${card##*/}" master br0 up; done
            ip address add "$address/24" dev br0
            truncate -s 3G /var/tmp/pool
            zpool create -O mountpoint=none tank /var/tmp/pool
            while ps -eo uid,args ww >> "$shared/processes-$node"; do sleep 5; done &
            exec "$@"
            """;

    @Test
    void aLinuxMachine() throws Exception {
        try (TwoNodes nodes = new TwoNodes("kvm-linux", Duration.ofMinutes(10))) {
            thereAndBack(nodes, "memory: 128MiB");
        }
    }

    /** Without UEFI, and so without Secure Boot: the emulator aborts on that firmware under KVM. See docs/testing.md. */
    @Test
    void aMachineForWindowsWithATpm() throws Exception {
        try (TwoNodes nodes = new TwoNodes("kvm-windows", Duration.ofMinutes(10))) {
            assertThat(thereAndBack(nodes, "memory: 128MiB, os: windows, tpm: true"))
                    .contains("TPM");
            assertThat(nodes.shared().resolve("processes-b")).content().contains("hv-time=on");
        }
    }

    /** Returns what the machine says of its boot. */
    private static List<String> thereAndBack(TwoNodes nodes, String machine) throws IOException, InterruptedException {
        int port = TwoNodes.freePort();
        nodes.addImage();
        startHosts(nodes, port);
        List<Processor> processors = nodes.awaitNodes();
        assertThat(processors).doesNotContainNull().doesNotHaveDuplicates();
        String cpu = Processor.bestCommonModel(processors).orElseThrow();
        nodes.declare(TwoNodes.spec("""
                address: 10.0.2.15
                port: 80
                probe: {kind: http, path: /, interval: 10s, timeout: 10s, failuresBeforeDown: 50, startWithin: 30m}
                replication: {mode: synchronous, targets: [a, b], interval: 10m}
                machine: {%s, cpu: "%s,enforce=on", type: pc-q35-7.2, vhost: true, disks: [{file: system.raw}],
                  network: [{bridge: br0}]}
                """.formatted(machine, cpu)));
        try (MachineClient client = new MachineClient(nodes, port, Duration.ofSeconds(2))) {
            nodes.awaitSettledOn("a");
            for (String node : List.of("b", "a")) {
                migrate(nodes, client, node);
                int rows = client.assertSameBootAndAllRows(nodes);
                System.out.printf("measured: on %s with %s, the same boot and all %d rows%n", node, cpu, rows);
                assertThat(Files.readAllLines(nodes.shared().resolve("processes-" + node)))
                        .anyMatch(line -> line.matches(" *" + MachineProgram.USER + " \\S*qemu-system.*accel=kvm.*"))
                        .anyMatch(line -> line.contains("[vhost-"));
            }
            return client.boot();
        }
    }

    /** The start of QEMU can hold an emulated host up for longer than a mirror may take. So the rows go on only with the memory. */
    private static void migrate(TwoNodes nodes, MachineClient client, String target)
            throws IOException, InterruptedException {
        client.setPaused(true);
        nodes.ask(new OperatorCommand.Switchover("vm", target, false, 0, true));
        nodes.await(
                "its memory on the way to " + target,
                () -> nodes.messages(ReplicaReport.TransferUnderWay.class).stream()
                        .anyMatch(sent -> sent.target().equals(target) && sent.total() > MEMORY_BYTES));
        client.setPaused(false);
        nodes.awaitSettledOn(target);
    }

    /** A second card of a takes that port to its bridge, and so to the machine wherever it runs. */
    private static void startHosts(TwoNodes nodes, int port) throws IOException, InterruptedException {
        String cable = "stream,id=cable,addr.type=inet,addr.host=127.0.0.1,addr.port=" + TwoNodes.freePort();
        String user = "user,id=user,restrict=on,hostfwd=tcp:127.0.0.1:" + port + "-10.0.2.15:80";
        start(nodes, "a", "max", card(cable + ",server=on", "cable", "0a") + " " + card(user, "user", "0c"));
        nodes.await("the first host", () -> Files.exists(nodes.shared().resolve("processes-a")));
        start(nodes, "b", OLDER_PROCESSOR, card(cable, "cable", "0b"));
    }

    private static String card(String backend, String id, String macEnd) {
        return "-netdev %s -device virtio-net-pci,netdev=%s,mac=52:54:00:00:00:%s,romfile="
                .formatted(backend, id, macEnd);
    }

    private static void start(TwoNodes nodes, String node, String cpu, String network) throws IOException {
        String shared = nodes.shared().toString();
        List<String> command = new ArrayList<>(
                List.of("../../infra/ci/emulated-host", "--write", shared, "--cpu", cpu, "--memory", "3072"));
        command.addAll(List.of("--cpus", "2"));
        Stream.of(network.split("\\s+")).forEach(argument -> command.addAll(List.of("--qemu", argument)));
        command.addAll(
                List.of("--", "bash", "-ec", ON_HOST, shared, node, node.equals("a") ? "10.0.2.101" : "10.0.2.102"));
        command.addAll(List.of("env", "JAVA_TOOL_OPTIONS=" + QUICK_START, "java", "-Dholdfast.patience=600"));
        // A pause of Java that takes 3 s ends the mirror.
        command.addAll(List.of("-Xlog:async", "-Xlog:gc,safepoint:file=" + shared + "/pauses-" + node + ":utctime"));
        nodes.start(
                node,
                command,
                List.of("/var/lib/holdfast", "10.0.2.101:19000", "10.0.2.102:19000", "tank/" + ClusterConfig.NODE));
    }
}
