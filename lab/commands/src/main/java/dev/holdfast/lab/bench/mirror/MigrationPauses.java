package dev.holdfast.lab.bench.mirror;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.network.BridgedTaps;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MigrationMonitor;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The longest silence that a client on a bridge sees in a live migration, and between two bare QEMUs that share one disk. */
record MigrationPauses(MirroredMachine machine, Consumer<Fields> results) {
    /** As infra/ci/bridge makes it. */
    private static final String BRIDGE = "br-test";

    private static final String ADDRESS = "10.0.2.15";
    /** An emulated machine translates its code anew in that time. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(2);

    static boolean hasBridge() {
        return Files.exists(Path.of("/sys/class/net", BRIDGE));
    }

    /** So many of each. Every second one of the cluster's is of a mirrored machine. */
    void run(int times) throws IOException {
        machine.change(spec -> spec.with(GuestSpec::address, ADDRESS)
                .with(
                        GuestSpec::machine,
                        spec.machine()
                                .with(
                                        MachineSpec::network,
                                        List.of(MachineNetwork.builder()
                                                .set(MachineNetwork::bridge, BRIDGE)
                                                .build()))));
        machine.stop();
        runBare(times);
        machine.start();
        try (Committer client = machine.load()) {
            for (int time = 0; time < times; time++) {
                if (time % 2 == 0) {
                    machine.mirror();
                } else {
                    machine.unmirror();
                }
                client.longestSilence();
                machine.migrate();
                results.accept(machine.judged(figures("live migration", client), client));
            }
        }
    }

    private static Fields figures(String what, Committer client) {
        client.awaitCommit();
        Waiting.pause(AFTERWARDS);
        return Fields.of("what", what)
                .and("silentMs", client.longestSilence())
                .and("brokenConnections", client.connections() - 1);
    }

    private void runBare(int times) throws IOException {
        Path folder = Files.createDirectories(
                machine.cluster().local().folder().root().resolve("bare"));
        Files.copy(machine.disk(machine.owner()), folder.resolve("system.raw"));
        List<MachineSockets> sockets = List.of(MachineSockets.of(folder, "one"), MachineSockets.of(folder, "other"));
        List<List<String>> commands = new ArrayList<>();
        for (MachineSockets each : sockets) {
            MachineProgram program = MachineProgram.of(
                    machine.guest().spec().with(GuestSpec::name, "bare"), folder, ADDRESS, each, each.toString());
            new BridgedTaps().add(program.taps().getFirst());
            commands.add(program.command());
        }
        Deque<Process> running = new ArrayDeque<>(
                List.of(new ProcessBuilder(commands.getFirst()).inheritIO().start()));
        try (Committer client = machine.load()) {
            for (int time = 1; time <= times; time++) {
                Path memory = folder.resolve("memory" + time);
                client.longestSilence();
                running.add(new ProcessBuilder(
                                Stream.concat(commands.get(time % 2).stream(), Stream.of("-incoming", "unix:" + memory))
                                        .toList())
                        .inheritIO()
                        .start());
                Waiting.until(() -> Files.exists(memory), MirroredMachine.PATIENCE);
                try (MonitorDialog dialog =
                        new MonitorDialog(sockets.get((time - 1) % 2).mirror(), MirroredMachine.PATIENCE)) {
                    MigrationMonitor source = new MigrationMonitor(dialog);
                    source.begin(memory, Long.MAX_VALUE);
                    while (source.status().equals("running")) {
                        Waiting.pause(Duration.ofMillis(500));
                    }
                    source.awaitEnd();
                }
                running.poll().destroyForcibly().onExit().join();
                results.accept(figures("live migration of bare QEMUs", client));
            }
        } finally {
            running.forEach(qemu -> qemu.destroyForcibly().onExit().join());
            FileTree.discard(folder);
        }
    }
}
