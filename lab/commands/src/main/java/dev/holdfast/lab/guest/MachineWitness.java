package dev.holdfast.lab.guest;

import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MigrationMonitor;
import dev.holdfast.qemu.monitor.MonitorDialog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes down which QEMU processes of a guest there are on this host, so that {@link DoubleRunChecker} sees whether two ever
 * were at once. They run what their owner brought, which leaves no evidence itself.
 */
final class MachineWitness {

    private static final long LOOK_MILLIS = 100;
    /** The kernel's limit of a process's name. */
    private static final int NAME_LENGTH = 15;

    private final String process;
    private final Path file;
    private final Thread thread;
    private final Map<String, String> known = new HashMap<>();

    private MachineWitness(String guest, Path folder) {
        String name = "vm-" + guest;
        this.process = name.substring(0, Math.min(name.length(), NAME_LENGTH));
        this.file = folder.resolve(guest + ".log");
        this.thread = Thread.ofPlatform().daemon().name("machine-witness").unstarted(this::run);
    }

    static MachineWitness begin(String guest, Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        MachineWitness witness = new MachineWitness(guest, folder);
        witness.thread.start();
        return witness;
    }

    private void run() {
        try {
            while (true) {
                look();
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException over) {
            // Nobody asks any more.
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
    }

    private void look() throws IOException {
        List<Path> all;
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            all = processes.filter(each -> Character.isDigit(each.getFileName().toString().charAt(0))).toList();
        }
        // The kernel gives the number of an ended process to a new one, which is another run.
        known.keySet().removeIf(pid -> !all.contains(Path.of("/proc", pid)));
        for (Path each : all) {
            String pid = each.getFileName().toString();
            try {
                // A zombie is dead: it has no memory any more, and so no command line.
                if (Files.readString(each.resolve("comm")).strip().equals(process)
                        && !Files.readString(each.resolve("cmdline"), StandardCharsets.ISO_8859_1).isEmpty()) {
                    boolean first = !known.containsKey(pid);
                    if (first && isWaiting(each)) {
                        continue;
                    }
                    if (first) {
                        known.put(pid, origin(each));
                    }
                    // The source of a live migration is paused while it ends.
                    if (first || Files.notExists(sockets(each).handedOver()) || runs(each)) {
                        write(first ? "start" : "alive", pid);
                    }
                }
            } catch (IOException | UncheckedIOException ended) {
                // Between the list and this.
            }
        }
    }

    /** The target of a live migration counts from its first instruction, by QEMU's own word. */
    private static boolean isWaiting(Path process) throws IOException {
        return arguments(process).contains("-incoming") && !runs(process);
    }

    private static boolean runs(Path process) throws IOException {
        try (MonitorDialog qemu = new MonitorDialog(sockets(process).people(), Duration.ofSeconds(1))) {
            return new MigrationMonitor(qemu).status().equals("running");
        }
    }

    private static MachineSockets sockets(Path process) throws IOException {
        List<String> arguments = arguments(process);
        if (!arguments.contains("-vnc")) {
            throw new IOException("it has ended");
        }
        Path folder = Path.of(arguments.get(arguments.indexOf("-vnc") + 1).substring("unix:".length())).getParent();
        // A node in a mount namespace of its own has that folder below its own root.
        return new MachineSockets(Files.isDirectory(folder) ? folder : process.resolve("root" + folder));
    }

    private static List<String> arguments(Path process) throws IOException {
        return List.of(Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1).split("\0"));
    }

    /** What the guard has put into its environment. */
    private static String origin(Path process) throws IOException {
        Map<String, String> environment = new HashMap<>();
        for (String variable : Files.readString(process.resolve("environ"), StandardCharsets.ISO_8859_1).split("\0")) {
            environment.put(variable.replaceAll("=.*", ""), variable.replaceAll("^[^=]*=", ""));
        }
        return "node=" + environment.get("HOLDFAST_NODE") + " epoch=" + environment.get("HOLDFAST_EPOCH");
    }

    private void write(String kind, String pid) throws IOException {
        String line = "%d %s pid=%s %s\n".formatted(
                NativeCalls.clockNanos(NativeCalls.CLOCK_BOOTTIME), kind, pid, known.get(pid));
        Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    void end() {
        thread.interrupt();
    }
}
